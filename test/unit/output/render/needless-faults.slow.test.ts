import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import {
  each,
  invariant,
  messagesInFlight,
  type Spec,
  spec,
  vocabulary,
} from '../../../../checker/index.ts';
import { CROSS } from '../../../../checker/output/render/chart-style.ts';
import { traceToDot } from '../../../../checker/output/render/formats/dot.ts';
import { drawStoryboardTable } from '../../../../checker/output/render/storyboard-table.ts';
import { traceToDiagram } from '../../../../checker/output/render/trace-diagram.ts';
import { traceFromJson } from '../../../../checker/output/render/trace-json.ts';
import { keyStepsOf } from '../../../../checker/output/render/trace-text.ts';
import { markNeedlessFaults } from '../../../../checker/search/trace/needless-faults.ts';
import { raftSpec } from '../../../../specs/raft.ts';
import { checkCommand, run } from '../../commands/cli/fake-io.ts';
import { makesRoom } from './cases/makes-room.ts';
import { explored, textsIn } from './views.ts';

const NOTE = 'not needed with inFlight = 4';
const SAVED = 'counterexamples/makes-room/versions-never-fall.json';

const markedTrace = async (subject: Spec) =>
  markNeedlessFaults((await check(subject)).counterexample!.trace, subject);

test('every view marks a loss that only makes room, and no JSON does', async () => {
  const formats = ['dot', 'mermaid', 'shiviz', 'junit', 'sarif', 'summary'];
  const outputs = [...formats, 'json'].map((format) => `--output=${format}=${format}.out`);
  const { out, files } = await checkCommand({ ...makesRoom, file: 'specs/room.ts' }, ...outputs);
  expect(out).toContain(`2  replica-1  the network loses put {version 1} from primary: ${NOTE}`);
  for (const format of formats) expect(files.get(`${format}.out`), format).toContain(NOTE);
  expect((await run(['replay', SAVED], [makesRoom], { files })).out).toContain(NOTE);
  const { text, trace } = (await check(makesRoom)).counterexample!;
  expect(text).toContain(NOTE);
  expect(markNeedlessFaults(explored(trace, makesRoom), makesRoom).needless?.note).toBe(NOTE);
  for (const json of [files.get(SAVED), files.get('json.out'), JSON.stringify(trace)])
    expect(json).not.toMatch(/needless|not needed/);
});

test('a search without the loss needs the named bound to find the same four steps', async () => {
  const outcomeWith = async (inFlight: number) =>
    (await check(makesRoom, { set: { loss: 0, inFlight }, limits: { depth: 4 } })).outcome;
  expect(await outcomeWith(4)).toBe('violated');
  expect(await outcomeWith(3)).not.toBe('violated');
});

test('the loss has no colour, and is neither a key step nor in a storyboard', async () => {
  const trace = await markedTrace(makesRoom);
  expect(keyStepsOf(trace).map(({ number }) => number)).toEqual([1, 3, 4, 5]);
  expect(textsIn(drawStoryboardTable(trace, 0, 965, 500), 'frame_2_2')).toEqual([]);
  const frames = [2, 5].map((step) => ({ step, shows: { primary: [{ badge: 'up' }] } }));
  const diagram = traceToDiagram({ ...trace, frames });
  expect(textsIn(diagram, 'frame_1')).toEqual(['5. replica-2 receives put']);
  expect(textsIn(diagram, 'below_2').join(' ').replaceAll(/\s+/g, ' ')).toBe(`version 1 ${NOTE}`);
  const cross = diagram.boxes.find(({ name }) => name === 'mark_2')!;
  expect(cross.text[0]!.style.colour).not.toBe(CROSS.colour);
  expect(traceToDot(trace)).toMatch(/step2 \[group=lane\d, class="needless"/);
});

test('a crash and its restart are marked together, and the missed message is no key step', async () => {
  const saved = traceFromJson(readFileSync('test/unit/output/render/needless-crash.json', 'utf8'));
  const trace = markNeedlessFaults(saved, raftSpec);
  expect(traceToDot(trace).match(/not needed with inFlight = 2/g)).toHaveLength(2);
  expect(keyStepsOf(trace).map(({ number }) => number)).toEqual([1, 5]);
  const set = { ...saved.parameters, inFlight: 2, crash: 0, restart: 0 };
  const { counterexample } = await check(raftSpec, { variant: 'wrong-majority', set });
  expect(counterexample?.property).toBe(saved.property.name);
});

const { role, protocol, step, send } = vocabulary<{ kind: 'noise' | 'add' }, 'node'>();

/** The node must get `add` twice, and the duplicate fits only if `noise`, which nobody accepts, is lost. */
const node = role({
  initial: () => ({ hasSent: false, sum: 0 }),
  actions: {
    start: (me, { self }) =>
      !me.hasSent &&
      step({ ...me, hasSent: true }, send(self, { kind: 'noise' }), send(self, { kind: 'add' })),
  },
  on: { noise: () => false, add: (me) => step({ ...me, sum: me.sum + 1 }) },
});
const adder = protocol({ name: 'adder', roles: () => ({ node: { count: 1, role: node } }) });
const common = {
  about: 'adds once',
  faults: { loss: 1, duplication: 1 },
  ignored: 'kept',
} as const;

test.each([
  [3, 'not needed with wire = 3'],
  [2, 'not needed with wire = 3 and buffer = 3'],
])('a needed fault stays unmarked, and a second bound of %i gives "%s"', async (limit, note) => {
  const { steps, needless } = await markedTrace(
    spec(adder, {
      ...common,
      bounds: { wire: messagesInFlight(2), buffer: messagesInFlight(limit) },
      properties: [
        invariant(
          'once',
          each('node', ({ sum }) => sum < 2),
        ),
      ],
    }),
  );
  expect(steps.slice(1, 3).map(({ transition }) => transition.kind)).toEqual([
    'loss',
    'duplication',
  ]);
  expect(needless).toEqual({ steps: [2], note });
});

test('nothing is marked if the higher bound changes the property', async () => {
  const subject = spec(adder, {
    ...common,
    bounds: { wire: messagesInFlight(2) },
    properties: (settings) => [
      invariant(
        'few',
        each('node', ({ sum }) => sum < Number(Reflect.get(settings, 'wire'))),
      ),
    ],
  });
  expect((await markedTrace(subject)).needless).toBeUndefined();
});

test('an exception beyond the bound costs the mark, but not the counterexample', async () => {
  const subject = spec(adder, {
    ...common,
    bounds: { wire: messagesInFlight(2) },
    properties: [
      invariant('once', (state, { faults }) => {
        if (state.node.every(({ sum }) => sum < 2)) return true;
        if (faults.loss === 0) throw new Error('unreachable within the bound');
        return false;
      }),
    ],
  });
  const { property, needless } = await markedTrace(subject);
  expect([property.name, needless]).toEqual(['once', undefined]);
});
