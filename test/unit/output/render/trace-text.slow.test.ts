import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { Json } from '../../../../checker/language/values/canonical.ts';
import { traceFromJson } from '../../../../checker/output/render/trace-json.ts';
import { causeToText, traceToText } from '../../../../checker/output/render/trace-text.ts';
import { WIDTH, wrapLines } from '../../../../checker/output/text/layout.ts';
import { everyEnvironment, everyFault, prepared } from './traces.ts';

/** The text of a trace whose only step changes the state of one process. */
const textOfChange = (before: Json, after: Json, reads: readonly string[] = []): string =>
  traceToText({
    ...everyFault,
    property: { ...everyFault.property, reads },
    processes: ['node'],
    initial: { node: before },
    steps: [
      {
        transition: { kind: 'act', process: 'node', action: 'load' },
        changed: { node: after },
        sent: [],
      },
    ],
  });

test('a field that is cleared with a change of phase is shown, whether or not the property reads it', () => {
  const before = { mode: 'empty', keys: [1], votes: [2] };
  const after = { mode: 'following', keys: [], votes: [] };
  expect(textOfChange(before, after, ['node.keys'])).toContain(
    'load: mode empty → following, keys → [], votes → []\n',
  );
});

test('a change of a field with a symbol key is shown', () => {
  const state = (count: number) => ({ '~': { symbols: { 'Symbol(count)': count } }, full: false });
  expect(textOfChange(state(0), state(1))).toContain('load: Symbol(count) 0 → 1\n');
});

test('a trace of a protocol', () => {
  expect(traceToText(everyFault)).toMatchInlineSnapshot(`
    "lock-server: 9 steps

       1  client-1  ask: at idle → waiting
       2  server    the network duplicates acquire from client-1
       3  server    receives acquire from client-1 (step 1): queue + [client-1], token 0 → 1
                    sends granted {token 1} to client-1 (has not arrived)
       4  server    crashes: queue → []
       5  server    is down and misses acquire from client-1 (copy, step 2)
       6  client-2  ask: at idle → waiting
       7  server    restarts
       8  server    receives acquire from client-2 (step 6): queue + [client-2], token 1 → 2
       9  client-2  the network loses granted {token 2} from server

    Violated: two clients are never inside at once
      it is not said why
    "
  `);
});

test('a trace of a state-machine model', () => {
  expect(traceToText(prepared)).toMatchInlineSnapshot(`
    "counters: 4 steps

       0            begins with marks {"odd start"}
       1            tick: turn 0 → 2, marks + {hop}
       2  worker-1  prepare: worker working → prepared
       3  worker-2  prepare: worker working → prepared
       4  worker-3  prepare: worker working → prepared

    Reached: all are prepared after an odd start
      the condition is true with worker {worker-1: prepared, worker-2: prepared, worker-3: prepared}, marks {hop, "odd start"}
    "
  `);
});

test('time, clocks, partitions, pauses and lies are described', async () => {
  await expect(traceToText(everyEnvironment)).toMatchFileSnapshot('golden/every-environment.txt');
});

/** The rows above the trace in a report. */
const ABOVE = 3;

test('a counterexample of up to 25 steps fits on a screen of 100 columns and 50 rows', () => {
  const traces = readdirSync('counterexamples', { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.json') && name !== 'results.json')
    .map((name) => traceFromJson(readFileSync(`counterexamples/${name}`, 'utf8')))
    .filter(({ steps, property }) => steps.length <= 25 && property.shows === 'violation');
  const tooLarge = traces.filter((trace) => {
    const lines = wrapLines(traceToText(trace));
    return lines.length + ABOVE > 50 || lines.some(({ length }) => length > WIDTH);
  });
  // The exceptions need further rows to show all their reads, writes and messages.
  expect(tooLarge.map(({ spec, variant }) => `${spec} ${variant}`)).toEqual([
    'multi-paxos fills-what-is-no-gap',
    'multi-paxos forgets-its-ballot',
    'object-store-log trusts-its-fence',
    'paxos proposal-written-before-the-promise',
    'paxos-refines-consensus ignores-the-accepted-value',
    'quorum-linearizable does-not-write-back',
    'raft no-previous-entry-check',
    'raft-one-server counts-who-is-no-member',
    'raft-progress split-votes',
    'raft-random-timeouts as-short-as-a-heartbeat',
    'raft-reads joins-the-round-under-way',
    'raft-snapshots installs-a-stale-snapshot',
  ]);
  expect(traces.length).toBeGreaterThan(100);
});

test("the key steps of Raft's torn write include the second vote", () => {
  const json = readFileSync('counterexamples/raft/vote-written-before-the-term.json', 'utf8');
  expect(causeToText(traceFromJson(json), true)).toMatch(
    /receives requestVote.*\s+votedFor none → server/,
  );
});
