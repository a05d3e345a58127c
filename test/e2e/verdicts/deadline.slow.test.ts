import { isProxy } from 'node:util/types';
import { expect, test } from 'vitest';
import { behaviour, forEach, invariant, type Spec, spec, system } from '../../../checker/index.ts';
import { configure } from '../../../checker/language/spec/configuration.ts';
import { traceFromJson, traceToJson } from '../../../checker/output/render/trace-json.ts';
import { terminalReport } from '../../../checker/output/report/terminal.ts';
import { createColours } from '../../../checker/output/text/colours.ts';
import { checkConfiguration } from '../../../checker/search/check.ts';
import { checkDeadline, Deadline } from '../../../checker/search/limits/deadline.ts';
import { combineScopeResults } from '../../../checker/search/results/scope-results.ts';
import { replayTrace } from '../../../checker/search/trace/replay.ts';
import { searching } from '../../oracles/reference/agreement.ts';

const sleep = (milliseconds: number) =>
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, milliseconds);

test('a deadline ends work even if that catches the exception, and then starts no other', () => {
  const deadline = new Deadline(0, undefined, 0);
  const stubborn = () => {
    try {
      checkDeadline();
    } catch {
      return 'incomplete';
    }
    return 'complete';
  };
  expect(deadline.attempt(stubborn)).toEqual({ cutoff: 'time' });
  expect(deadline.attempt(() => 1)).toEqual({ cutoff: 'time' });
  expect(new Deadline().attempt(stubborn)).toEqual({ result: 'complete' });
  expect(stubborn()).toBe('complete');
});

test('a search stops in the middle of a state with many slow actions', async () => {
  const tickets = Array.from({ length: 1000 }, (_, ticket) => ticket);
  const draw = forEach(tickets, ({ drawn }: { drawn: number }, ticket) => {
    sleep(20);
    return drawn < 0 && { drawn: ticket };
  });
  const lottery = system({ name: 'lottery', define: () => behaviour({ drawn: -1 }, { draw }) });
  const configuration = configure(spec(lottery, { about: 'draws a ticket', properties: [] }));
  const result = await checkConfiguration(
    configuration,
    searching('bfs', { limits: { seconds: 0.1 } }),
  );
  expect(result).toMatchObject({ outcome: 'inconclusive', stopped: 'time' });
  expect(result.modelRuns ?? 0).toBeLessThan(tickets.length);
});

/** A counter to 5 that is interrupted by the first call after its search, and whose next call outlasts the grace period. */
function interruptedAfterSearch(limit: number): { counter: Spec; signal: AbortSignal } {
  const controller = new AbortController();
  let calls = 0;
  const increase = (state: { x: number }) => {
    // Only the fast engine passes a proxy.
    if (!isProxy(state) && ++calls === 1) controller.abort();
    if (calls === 2) sleep(2100);
    return state.x < 5 && { x: state.x + 1 };
  };
  const model = system({ name: 'counter', define: () => behaviour({ x: 0 }, { increase }) });
  const counter = spec(model, {
    about: 'counts',
    properties: [invariant('x is small', ({ x }) => x < limit)],
  });
  return { counter, signal: controller.signal };
}

async function checkInterrupted(limit: number) {
  const { counter, signal } = interruptedAfterSearch(limit);
  const configuration = configure(counter);
  const found = await combineScopeResults(
    [configuration],
    [await checkConfiguration(configuration, searching('bfs', { signal }))],
  );
  const answer = { ...found, violates: undefined, limits: {}, seed: 1 };
  return {
    ...found,
    configuration,
    report: terminalReport({ ...answer, kind: 'system' }, createColours(false)),
  };
}

test('nothing holds if the checks after a complete search are cut off', async () => {
  const { result, report } = await checkInterrupted(10);
  expect(result).toMatchObject({ outcome: 'inconclusive', stopped: 'interrupted', states: 6 });
  expect(result.complete).toBe(false);
  expect(result.properties).toMatchObject([{ status: 'undecided' }]);
  expect(report).toContain('Every state was explored, but the interruption cut off the checks');
});

test('a counterexample whose replay is cut off is marked, and its file can be confirmed later', async () => {
  const { result, report, traceOf, configuration } = await checkInterrupted(5);
  expect(result.properties).toMatchObject([{ status: 'violated', unconfirmed: true }]);
  expect(report).toContain('VIOLATED  counter  not confirmed');
  const trace = traceFromJson(traceToJson(traceOf(result.properties[0]!)!));
  expect(trace.steps.map(({ changed }) => changed['x'])).toEqual([1, 2, 3, 4, 5]);
  expect(replayTrace(trace, configuration).verdict).toBe('confirmed');
  expect(replayTrace({ ...trace, steps: trace.steps.slice(0, 4) }, configuration).verdict).toBe(
    'differs',
  );
});
