import { Map } from 'immutable';
import { expect, test } from 'vitest';
import { checkSpec } from '../../../../../checker/commands/check-spec.ts';
import { check as checkInLibrary } from '../../../../../checker/commands/library/check.ts';
import {
  behaviour,
  forEach,
  invariant,
  type ProcessId,
  processes,
  spec,
  system,
} from '../../../../../checker/index.ts';
import { configureScopes } from '../../../../../checker/language/spec/configuration.ts';
import { warningsOf } from '../../../../../checker/search/engine/diagnostic.ts';
import { run } from '../../../commands/cli/fake-io.ts';
import { checkInTurns } from '../../parallel/simulated-threads.ts';

type Laps = Map<ProcessId, number>;

const all = processes('runner', 4);
const total = (laps: Laps) => laps.reduce((sum, one) => sum + one, 0);

/** Each step reads the whole state, so that no call repeats. */
const race = (most: number, rests: (laps: Laps, me: ProcessId) => boolean = () => false) =>
  spec(
    system({
      name: 'race',
      define: () =>
        behaviour(
          { laps: Map(all.map((one): [ProcessId, number] => [one, 0])) },
          {
            run: forEach(
              all,
              ({ laps }, me) =>
                total(laps) < 4 * most &&
                laps.get(me)! < most && { laps: laps.set(me, laps.get(me)! + 1) },
            ),
            rest: forEach(all, ({ laps }, me) => rests(laps, me) && { laps: laps.set(me, 0) }),
          },
          { symmetric: [all] },
        ),
    }),
    { about: 'a race', properties: [invariant('it counts', ({ laps }) => laps.size === 4)] },
  );

const ON = { symmetry: 'on' } as const;

const symmetryOf = async (most: number, ...options: string[]) => {
  const { out } = await run(['check', 'race', '--format', 'json', ...options], [race(most)]);
  return JSON.parse(out).symmetry;
};

test('beyond the budget, a second search completes the proof if there are few states', async () => {
  expect(await symmetryOf(9, '--symmetry=on')).toEqual({
    group: 24,
    unreduced: 10 ** 4,
    isProven: true,
  });
});

test('otherwise the report and the library say that symmetry was sampled', async () => {
  const { out } = await run(['check', 'race', '--symmetry=on'], [race(21)]);
  expect(out).toContain('\n  Symmetry was tested on a sample of the states.');
  expect(await checkInLibrary(race(21), ON)).toMatchObject({
    ...{ outcome: 'holds', states: 12_650 },
    notes: [expect.stringContaining("symmetry: 'on'")],
  });
});

test('the sample is no warning in a parallel search either', async () => {
  const options = { symmetry: true, limits: {}, seed: 1, threads: 2 };
  const { result } = await checkSpec(configureScopes(race(21)), options, checkInTurns);
  expect(result.symmetry).toMatchObject({ isProven: false });
  expect(warningsOf(result).map(({ code }) => code)).not.toContain('sampled-symmetry');
});

test('a rare asymmetric action is rejected late in a large search', async () => {
  const rests = (laps: Laps, me: ProcessId) => total(laps) === 83 && me === all[0];
  await expect(checkInLibrary(race(21, rests), ON)).rejects.toThrow('race: action "rest" treats');
});

test('the default finds an asymmetry that the sample misses', async () => {
  const isOdd = (laps: Laps) => laps.valueSeq().sort().join() === '3,5,7,20';
  const rests = (laps: Laps, me: ProcessId) => total(laps) > 8 && !(isOdd(laps) && me === all[0]);
  const odd = race(21, rests);
  expect((await checkInLibrary(odd, ON)).notes).toHaveLength(1);
  await expect(checkInLibrary(odd)).rejects.toThrow('"rest" treats');
});
