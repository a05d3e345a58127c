import fc from 'fast-check';
import { expect, test } from 'vitest';
import { StepGuards } from '../../../../../checker/search/fast-engine/steps/step-guards.ts';

const FAULT_STATES = 3;
const CHANGES = 4;
/** The first change that is no fault; and the bound on messages in flight. */
const HARMLESS = 2;
const IN_FLIGHT = 1;

const kind = fc.record({
  change: fc.integer({ min: -1, max: CHANGES - 1 }),
  /** The number of added messages, or the bound that prunes the steps. */
  rest: fc.oneof(
    fc.record({ added: fc.integer({ min: -1, max: 3 }) }),
    fc.record({ bound: fc.nat({ max: 2 }) }),
  ),
});
type Kind = typeof kind extends fc.Arbitrary<infer T> ? T : never;

/** The expected entry for a guard. */
function expected(
  { change, rest }: Kind,
  after: readonly number[],
  faults: number,
  capacity: number,
) {
  const next = change < 0 ? faults : after[change * FAULT_STATES + faults]!;
  if (next < 0) return 'impossible';
  const isFault = change >= 0 && change < HARMLESS;
  if ('bound' in rest) return { cutBy: rest.bound, faults: next, isFault };
  return rest.added > capacity
    ? { cutBy: IN_FLIGHT, faults: next, isFault }
    : { faults: next, isFault };
}

/** Decodes an entry as the kernel does. */
function decode(entry: number, faults: number) {
  if (entry === -1) return 'impossible';
  const bits = entry < 0 ? -2 - entry : entry;
  const isFault = (bits & 1) === 0;
  return entry < 0 ? { cutBy: bits >> 1, faults, isFault } : { faults: bits >> 1, isFault };
}

test('entries agree with the faults so far, the capacity of the network and bounds', () => {
  fc.assert(
    fc.property(
      fc.array(kind, { minLength: 1, maxLength: 12 }),
      fc.array(fc.integer({ min: -1, max: FAULT_STATES - 1 }), {
        minLength: CHANGES * FAULT_STATES,
        maxLength: CHANGES * FAULT_STATES,
      }),
      (all, after) => {
        const faultStates = {
          changes: { link: HARMLESS },
          after: (change: number, faults: number) => after[change * FAULT_STATES + faults]!,
        };
        const guards = new StepGuards(faultStates, IN_FLIGHT);
        const numbers = all.map(({ change, rest }) =>
          'bound' in rest ? guards.pruned(change, rest.bound) : guards.possible(change, rest.added),
        );
        expect(new Set(numbers).size).toBe(guards.count);
        for (const faults of Array(FAULT_STATES).keys())
          for (const capacity of [0, 1, 2, 3, 2 ** 30]) {
            const entries = guards.entriesFor(faults, capacity);
            expect(numbers.map((one) => decode(entries[2 * one]!, entries[2 * one + 1]!))).toEqual(
              all.map((one) => expected(one, after, faults, capacity)),
            );
          }
      },
    ),
  );
});
