import fc from 'fast-check';
import { Map, Record } from 'immutable';
import { describe, expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import {
  behaviour,
  each,
  forEach,
  invariant,
  type Spec,
  spec,
  system,
  vocabulary,
} from '../../../../checker/index.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { canonicalJson, type Json } from '../../../../checker/language/values/canonical.ts';
import {
  type DisplayStep,
  displayStepsOf,
} from '../../../../checker/output/display/display-steps.ts';
import { describeFairness } from '../../../../checker/output/display/phrases.ts';
import { renumberPath, withNames } from '../../../../checker/output/explorer/named-path.ts';
import { pathOfTrace } from '../../../../checker/output/explorer/path-of-trace.ts';
import { PathReplayer } from '../../../../checker/output/explorer/replayed-path.ts';
import { drawStoryboardTable } from '../../../../checker/output/render/storyboard-table.ts';
import { traceFromJson, traceToJson } from '../../../../checker/output/render/trace-json.ts';
import { causeToText, traceToText } from '../../../../checker/output/render/trace-text.ts';
import { replayTrace } from '../../../../checker/search/trace/replay.ts';
import type { Trace, TraceStep } from '../../../../checker/search/trace/trace.ts';
import {
  applyChange,
  type Editable,
  editable,
  isSame,
} from '../../language/values/apply-changes.ts';
import { families } from '../../language/values/value-families.ts';
import { walkSpec } from '../../search/liveness/random-walks.ts';
import { draws } from './cases/endless-backoff.ts';
import { missing } from './cases/missing-write.ts';
import { recordClass } from './cases/record-class.ts';
import { reorderedKeys } from './cases/reordered-keys.ts';
import { restartedTimer } from './cases/restarted-timer.ts';
import { unluckyLoop } from './cases/unlucky-loop.ts';
import { reply } from './cases/unreceived-reply.ts';
import { explored, plain, textsIn, viewsOf } from './views.ts';

/** The counterexample of a spec, as its file has it. */
const traceOf = async (subject: Spec): Promise<Trace> =>
  traceFromJson(traceToJson((await check(subject)).counterexample!.trace));

const { role, protocol, step, send, start } = vocabulary<
  { kind: 'ping' | 'pong' },
  'node',
  'retry'
>();

const alone = <Local>(
  name: string,
  node: ReturnType<typeof role<Local>>,
  holds: (me: Local) => boolean,
) =>
  spec(protocol({ name, roles: () => ({ node: { count: 1, role: node } }) }), {
    about: name,
    properties: [invariant('it holds', each('node', holds))],
  });

const [First, Second] = [Record({ done: false }), Record({ done: false })];

const sameName = alone(
  'classes-with-one-name',
  role<ReturnType<typeof First>>({
    initial: ({ self }) => step(First(), send(self, { kind: 'ping' })),
    on: { ping: () => step(Second()) },
    actions: { finish: (me) => me instanceof Second && step(me.set('done', true)) },
  }),
  ({ done }) => !done,
);

const onlyRestarts = alone(
  'timer-only-restarts',
  role<boolean>({
    initial: () => step(false, start('retry', 0)),
    timers: { retry: (me, { self }) => step(me, start('retry', 0), send(self, { kind: 'ping' })) },
    on: { ping: () => step(true) },
  }),
  (isDone) => !isDone,
);

type Jobs = { jobs: Map<string, { id: number } | null> };

const becomesRecord = spec(
  system({
    name: 'becomes-a-record',
    define: () =>
      behaviour<Jobs>(
        { jobs: Map({ a: null, b: null }) },
        {
          take: forEach(['a', 'b'], ({ jobs }: Jobs, worker) => ({
            jobs: jobs.set(worker, { id: 7 }),
          })),
        },
      ),
  }),
  {
    about: 'workers take a job',
    properties: [invariant('all are idle', ({ jobs }) => jobs.every((job) => job === null))],
  },
);

test.each([
  [1, 'sends reply {ok false} to client (has not arrived)', reply],
  [1, '(class) Follower → Leader', recordClass],
  [1, 'changes state that is not shown', sameName],
  [1, 'jobs none → {id 7}', becomesRecord],
  [1, 'timer retry is due', onlyRestarts],
  [2, 'timer retry is due: 0 ticks, drawn from 0 to 2', restartedTimer],
  [1, 'draws one of 2 outcomes', walkSpec([[[1, 2]]])],
])('in every view, step %i says "%s"', async (number, line, subject) => {
  const { steps } = viewsOf(await traceOf(subject), subject);
  for (const [name, view] of Object.entries(steps))
    expect(plain(view(number).join('')), name).toContain(plain(line));
});

test('a new order of keys is a change of the whole field', async () => {
  expect(traceToText(await traceOf(reorderedKeys))).toContain(
    'touch a: cache {a: 1, b: 2} → {b: 2, a: 1}',
  );
});

test('key steps have no colour, and each view names their rule', async () => {
  const trace = await traceOf(missing);
  const { steps, dot } = viewsOf(trace, missing);
  expect(steps.report(3)).toEqual([
    '   3  replica  receives put {key 2} from writer: sends ack {key 2} to writer',
  ]);
  expect(dot.match(/class="key", [^\n]*label=/g)).toEqual(
    Array(5).fill('class="key", penwidth=2, label='),
  );
  const rule = 'Key steps are the last changes to what the property reads';
  for (const text of [dot, causeToText(trace, true)]) expect(text).toContain(rule);
  expect(textsIn(drawStoryboardTable(trace, 0, 965, 100), 'rule_1').join()).toContain(rule);
});

/** A trace of one step, which no model needs to take. */
const oneStep = (
  initial: Trace['initial'],
  step: Omit<TraceStep, 'sent'>,
  processes: readonly string[] = [],
): Trace => ({
  format: 'holds-trace/1',
  spec: 'one-step',
  variant: null,
  parameters: {},
  property: { name: '', kind: 'invariant', shows: 'violation', reason: '' },
  processes,
  initial,
  steps: [{ ...step, sent: [] }],
});

/** Applies the lines of a step to a state whose only field may have an entry for each actor. */
function applyStep(state: Editable, { lane, changes, shared }: DisplayStep): void {
  for (const line of lane ? shared : changes) applyChange(state, line);
  for (const line of lane ? changes : []) {
    const [, actor = lane, change = ''] = /^(?:(k\d|new): )?(.*)$/.exec(line) ?? [];
    const entry = state.parts[0]![1].parts.find(([name]) => name === actor)![1];
    // The name of the field is left out only for a record that stays one.
    if (!change.startsWith('field')) expect(entry.kind).toBe('record');
    applyChange(entry, change.replace(/^field/, ''));
  }
}

test.each([
  [1, 40],
  [2, 10],
])("the lines of an actor's step turn a field of depth %i into its successor", (depth, numRuns) => {
  const transition = { kind: 'action', action: 'write', member: 'k0' } as const;
  let ownLines = 0;
  const property = fc.property(families(depth, true), ({ value, successors }) => {
    for (const field of successors) {
      const [before, after] = [{ field: canonicalJson(value) }, { field: canonicalJson(field) }];
      const shown = displayStepsOf(oneStep(before, { transition, changed: after }))[0]!;
      const edited = editable(before);
      applyStep(edited, shown);
      expect(isSame(edited, editable(after)), `${shown.changes} ${shown.shared}`).toBe(true);
      if (shown.lane) ownLines += shown.changes.length;
    }
  });
  fc.assert(property, { numRuns });
  expect(ownLines).toBeGreaterThan(20);
});

test('the lines of a step determine its timer', () => {
  const process = (ticks: number | undefined): Json =>
    ticks === undefined ? 0 : { '#timed': 0, timers: { retry: ticks } };
  const all = [undefined, 0, 1, 2];
  const cases = all.flatMap((now) => [
    { old: 0, now, transition: { kind: 'timer', process: 'node', timer: 'retry' } as const },
    ...all.map((old) => ({
      old,
      now,
      transition: { kind: 'act', process: 'node', action: 'go' } as const,
    })),
  ]);
  for (const { old, now, transition } of cases) {
    const changed = old === now ? {} : { node: process(now) };
    const trace = oneStep({ node: process(old) }, { transition, changed }, ['node']);
    const [line] = displayStepsOf(trace)[0]!.changes;
    const stated = line?.replace('is due', '0').match(/\d+/g)?.map(Number).at(-1);
    expect(line === undefined && transition.kind === 'act' ? old : stated).toBe(now);
  }
});

describe('with probability 1', () => {
  test('the cycle takes every kind of step, and marks each draw', async () => {
    expect(traceToText(await traceOf(unluckyLoop))).toMatchInlineSnapshot(`
      "unlucky-loop: 9 steps, then 15 steps forever

         0  node-1  begins with waiting, timer backoff: 1 tick, drawn from 1 to 3
         0  node-2  begins with waiting, timer backoff: 1 tick, drawn from 1 to 3
         1          a tick passes (time 1): node-1, node-2: timer backoff is due
         2  node-1  timer backoff fires: waiting → claiming, timer listen: 2 ticks
         3  node-2  timer backoff fires: waiting → claiming, timer listen: 2 ticks
         4  node-1  receives claim from node-2: claiming → collided
         5  node-2  receives claim from node-1 (step 2): claiming → collided
       6–7          2 ticks pass (time 3): node-1, node-2: timer listen is due
         8  node-1  timer listen fires: collided → waiting, timer backoff: 1 tick, drawn from 1 to 3
         9  node-2  timer listen fires: collided → waiting, timer backoff: 2 ticks, drawn from 1 to 3
         ⟳  repeats forever:
        10          a tick passes (time 4): node-1: timer backoff is due
        11  node-1  timer backoff fires: waiting → claiming, timer listen: 2 ticks
        12  node-2  receives claim from node-1
                    timer backoff: 3 ticks, drawn from 3 to 4, timer disk: 5 ticks
      13–14         2 ticks pass (time 6): node-1: timer listen is due
        15  node-1  timer listen fires: claiming → waiting, timer backoff: 1 tick, drawn from 1 to 3
        16          a tick passes (time 7): node-1, node-2: timer backoff is due
        17  node-1  timer backoff fires: waiting → claiming, timer listen: 2 ticks
        18  node-2  timer backoff fires: waiting → claiming, timer disk stops, timer listen: 2 ticks
        19  node-1  receives claim from node-2: claiming → collided
        20  node-2  receives claim from node-1 (step 17): claiming → collided
      21–22         2 ticks pass (time 9): node-1, node-2: timer listen is due
        23  node-1  timer listen fires: collided → waiting, timer backoff: 1 tick, drawn from 1 to 3
        24  node-2  timer listen fires: collided → waiting, timer backoff: 2 ticks, drawn from 1 to 3
         ⟲  back to the state after step 9, forever

      Violated: one wins
        the condition is never true (after step 9: node-1 waiting, node-2 waiting)
        The execution is fair: the system keeps taking steps. Luck cannot help: the other draws lead back to this cycle too. The saved trace covers them in a further 183 steps.
      "
    `);
  });

  test.each([
    [unluckyLoop, 24],
    [draws, 4],
  ])('all views show one cycle with one explanation (%#)', async (subject, length) => {
    const trace = await traceOf(subject);
    const inExplorer = explored(trace, subject);
    expect(trace.steps).toHaveLength(length);
    expect(traceFromJson(traceToJson(inExplorer))).toEqual(trace);
    expect(replayTrace(inExplorer, configure(subject)).verdict).toBe('confirmed');
    const { text, dot, charts } = viewsOf(trace, subject);
    const explanation = describeFairness(inExplorer) ?? '';
    expect(explanation).toContain('Luck cannot help');
    for (const view of [
      text,
      dot.replaceAll(/\\l" \+\s*"/g, ''),
      textsIn(charts.diagram, 'verdict').join(''),
    ])
      expect(plain(view)).toContain(plain(explanation));
    expect(dot + causeToText(trace, true)).not.toContain('Key steps');
  });

  test('the explorer keeps the other draws when the model is reloaded', async () => {
    const path = pathOfTrace(configure(draws), await traceOf(draws))!;
    const named = withNames(new PathReplayer([draws]), path)!;
    expect(renumberPath(new PathReplayer([draws]), named)).toEqual({ path });
  });
});
