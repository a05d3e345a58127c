import { expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import type { Spec } from '../../../../checker/index.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { briefMessage } from '../../../../checker/output/display/phrases.ts';
import { traceToDiagram } from '../../../../checker/output/render/trace-diagram.ts';
import { causeToText, traceToText } from '../../../../checker/output/render/trace-text.ts';
import { replayTrace } from '../../../../checker/search/trace/replay.ts';
import type { Trace } from '../../../../checker/search/trace/trace.ts';
import { endlessPing } from './cases/blocked-steps-noise.ts';
import { expiringLease } from './cases/clock-not-shown.ts';
import { nested } from './cases/diagram-hides-nested-message.ts';
import { hello } from './cases/every-message-is-delivered.ts';
import { shopSpec } from './cases/false-stale-read.ts';
import { fastRestartSpec } from './cases/key-steps.ts';
import { staleRead } from './cases/key-steps-omit-the-stale-read.ts';
import { lostGreeting } from './cases/lost-message-in-loop.ts';
import { staleClose } from './cases/needless-fault.ts';
import { forgetful } from './cases/trace-hides-the-cause.ts';
import { drain } from './cases/trace-hides-the-cause-2.ts';

const traceOf = async (subject: Spec, variant?: string): Promise<Trace> =>
  (await check(subject, variant === undefined ? {} : { variant })).counterexample!.trace;

const textIn = (trace: Trace, name: string) =>
  traceToDiagram(trace)
    .boxes.find((box) => box.name === name)
    ?.text.flatMap(({ lines }) => lines)
    .join(' ')
    .replaceAll(/\s+/g, ' ');

test('a step with an effect is not blocked, and the condition is stated once', async () => {
  const { blocked, property } = await traceOf(endlessPing);
  expect(blocked).toEqual([]);
  expect(property.reason).toMatchInlineSnapshot(
    `"the condition is never true (at the start: node-1 {done false}, node-2 {done false})"`,
  );
});

test('the clock that a property reads is shown, and consecutive ticks share a line', async () => {
  const trace = await traceOf(expiringLease);
  expect(traceToText(trace)).toMatchInlineSnapshot(`
    "clock-not-shown: 3 steps

       1  holder  take: until none → 1
     2–3  holder  its clock ticks 2 times: clock 0 → 2

    Violated: valid
      the condition is false with holder {until 1, clock 2}
    "
  `);
  expect(textIn(trace, 'step_2')).toBeUndefined();
  expect(textIn(trace, 'step_3')).toMatch(/^2–3\. /);
});

test('a long field of a message keeps its beginning', async () => {
  const trace = await traceOf(nested);
  expect(traceToText(trace)).toContain('set {metadata {version 7, …}}');
  expect(textIn(trace, 'below_2')).toBe('metadata {version 7, …}');
  const entries = [{ term: 1, command: 'x'.repeat(60) }, { term: 2 }];
  expect(briefMessage({ kind: 'append', entries })).toBe(
    'append {entries [{term 1, …}, {term 2}]}',
  );
});

test('a stale read is a key step, has a row in the storyboard, and a dashed arrow', async () => {
  const trace = await traceOf(staleRead);
  expect(causeToText(trace, true)).toMatchInlineSnapshot(`
    "  the condition is false with files {24 members, such as writer-2-9}, total 1, commits 2

    Key steps:
       2  writer-2  read: total is 0 (stale after step 27); at 0 → 1
      25  writer-2  put: at 11 → 12; files + {writer-2-11}
      26  writer-2  put: at 12 → 13; files + {writer-2-12}
      27  writer-1  commit: at 13 → 14; total 0 → 1; commits 0 → 1
      28  writer-2  commit: at 13 → 14; commits 1 → 2; total stays 1
      Key steps are the last changes to what the property reads, then faults, broken rules and stale
      reads, then the steps that led to these. The cause may be another step."
  `);
  expect(textIn(trace, 'frame_2_2')).toContain('total is 0 (stale after step');
  expect(textIn(trace, 'shared_2')).toContain('total is 0');
  expect(traceToDiagram(trace).lines.find(({ name }) => name === 'access_2')?.style).toBe('dashed');
});

test('a lost message is mentioned once, and ends in a cross on the line of the break', async () => {
  const trace = await traceOf(lostGreeting);
  expect(traceToText(trace).match(/.*hello.*/g)).toEqual([expect.stringContaining('loses hello')]);
  const { lines, boxes } = traceToDiagram(trace);
  const breakY = lines.find(({ name }) => name === 'all_2')?.points[0]?.y;
  const hello = lines.find(({ name }) => name === 'message_1_2_lost_1');
  expect(hello).toMatchObject({ arrow: false });
  expect(hello?.points.at(-1)?.y).toBe(breakY);
  expect(boxes.find(({ name }) => name === `cross_${hello?.name}`)?.centre).toEqual(
    hello?.points.at(-1),
  );
});

test('of equally short counterexamples, one without a fault is reported', async () => {
  const trace = await traceOf(staleClose, 'bug');
  const kinds = trace.steps.map(({ transition }) => transition.kind);
  expect(kinds).toHaveLength(6);
  expect(kinds).not.toContain('disconnect');
  expect(replayTrace(trace, configure(staleClose, { variant: 'bug' })).verdict).toBe('confirmed');
});

test('a fair cycle that loses every message claims only the delivery of notices', async () => {
  const text = traceToText(await traceOf(hello));
  expect(text).toContain('loses hello');
  expect(text).toContain('The execution is fair: deliveries of connection notices repeat.');
});

test('a step that changes a phase also shows the fields that it clears', async () => {
  expect(traceToText(await traceOf(forgetful))).toContain(
    'rest: phase busy → idle, votedFor candidate-1 → none',
  );
  expect(traceToText(await traceOf(drain))).toContain('drain: mode open → draining, seen → {}');
});

test('a change to the entry of another actor makes no read stale', async () => {
  expect(traceToText(await traceOf(shopSpec))).not.toContain('stale');
});

test('the key steps of a cycle include the crash, and the steps that make the property false', async () => {
  const trace = await traceOf(fastRestartSpec);
  expect(traceToText(trace)).toMatch(/node-\d is down and misses ping/);
  expect(causeToText(trace, true)).toMatchInlineSnapshot(`
    "  the condition is false infinitely often for node-1 (after step 12: node-1 {peer dead})
      The execution is fair: the system keeps taking steps.

    Key steps:
       1  node-2  crashes: timer probe stops
       5  node-1  timer probe fires: peer alive → suspect; waits true → false; timer probe: 1 tick
                  timer suspicion: 2 ticks
       9  node-1  timer suspicion fires: peer suspect → dead
      12  node-1  the network loses alive {incarnation 0} from node-2
      17  node-2  receives ack from node-1: waits true → false
      Key steps are the last changes to what the property reads, then faults, broken rules and stale
      reads, then the steps that led to these. The cause may be another step."
  `);
});
