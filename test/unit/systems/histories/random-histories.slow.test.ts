import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Call } from '../../../../checker/index.ts';
import { MemoisedObject } from '../../../../checker/language/linearizability/memoised-object.ts';
import { ContradictionFinder } from '../../../../checker/systems/histories/contradiction-finder.ts';
import { findContradiction } from '../../../../checker/systems/histories/find-contradiction.ts';
import { JustInTimeSearch } from '../../../../checker/systems/histories/just-in-time.ts';
import {
  clientId,
  type RecordedCall,
} from '../../../../checker/systems/histories/recorded-call.ts';
import { completionTime } from '../../../../checker/systems/histories/timeline.ts';
import { canBeExplained } from '../../language/linearizability/brute-force.ts';
import { type Run, runs } from '../../language/linearizability/random-runs.ts';

/** Set to 20000 to compare more. */
const RUNS = 500;

const historyOf = ({ events }: Run): readonly RecordedCall[] =>
  events.flatMap(({ client, call }, from) => {
    if (call === undefined) return [];
    const to = events.findIndex((one, at) => at > from && one.client === client && one.ends);
    const begun = { client: String(client), call: call as Call, from };
    const end = events[to];
    return end?.ends === 'answered' ? { ...begun, to, answer: end.answer } : begun;
  });

test('a history is linearizable exactly if one of its permutations produces the responses', {
  timeout: 600_000,
}, () => {
  const verdicts = { holds: 0, violated: 0, local: 0 };
  fc.assert(
    fc.property(runs, (run) => {
      const history = historyOf(run);
      const found = findContradiction(history, run.object, 10_000);
      const holds = canBeExplained(run, 'real-time');
      verdicts[holds ? 'holds' : 'violated']++;
      expect(found?.length === 0).toBe(holds);
      const calls = history.map((one) => ({ ...one, client: clientId(one.client) }));
      const [first] =
        new JustInTimeSearch(new MemoisedObject(run.object), 1e6).firstNonLinearizable(
          calls,
          'breadth-first',
        ) ?? [];
      expect(first === undefined).toBe(holds);
      if (first !== undefined) {
        // Without its answer, and those that came later, there is an order.
        const before = history.map(({ to = Infinity, answer, ...one }) =>
          to < completionTime(first) ? { ...one, to, answer } : one,
        );
        expect(findContradiction(before, run.object, 10_000)).toEqual([]);
      }
      // A look at a few successive calls finds no contradiction where there is none.
      // It needs an object with few states.
      if (/queue|counter/.test(run.object.name)) return;
      const object = new MemoisedObject(run.object);
      const local = new ContradictionFinder(calls, object).findInWindows();
      if (local !== undefined) verdicts.local++;
      expect(holds && local !== undefined).toBe(false);
    }),
    { numRuns: RUNS },
  );
  expect(Math.min(...Object.values(verdicts))).toBeGreaterThan(RUNS / 100);
});
