import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Spec } from '../../../../../checker/index.ts';
import { Asymmetry } from '../../../../../checker/language/errors.ts';
import {
  MACHINE_SITES,
  machineOf,
  PROTOCOL_SITES,
  protocolOf,
  twists,
} from '../../../../oracles/reference/six-processes.ts';
import { ALL_INPUTS, runs } from '../../../../support/samples.ts';
import { searchSpec } from '../../search-spec.ts';

/** A planted asymmetry that shows violates a property or changes the number of states. The symmetry must be rejected then, and proven otherwise. */
async function expectSameAsUnreduced(twisted: Spec, plain: Spec): Promise<void> {
  const unreduced = await searchSpec(twisted);
  const shows =
    unreduced.outcome === 'violated' || unreduced.states !== (await searchSpec(plain)).states;
  const reduced = searchSpec(twisted, { symmetry: 'prove' });
  if (shows) await expect(reduced).rejects.toThrow(Asymmetry);
  else
    expect(await reduced).toMatchObject({
      outcome: 'holds',
      symmetry: { group: 720, unreduced: unreduced.states, isProven: true },
    });
}

/** Biased draws prefer orders that the sample of permutations already exposes. */
const RUNS = { numRuns: runs(2), unbiased: true, ...ALL_INPUTS };

test.each(MACHINE_SITES)(
  'the walk agrees with a search without symmetry: the %s of a state machine',
  (site) =>
    fc.assert(
      fc.asyncProperty(twists(site), async (both) => {
        // No process has a fourth ticket.
        for (const twist of both)
          await expectSameAsUnreduced(
            machineOf(twist),
            machineOf({ ...twist, named: [0, 1, 2, 3] }),
          );
      }),
      RUNS,
    ),
);

test.each(PROTOCOL_SITES)(
  'the walk agrees with a search without symmetry: the %s of a protocol',
  (site) =>
    fc.assert(
      fc.asyncProperty(twists(site), async (both) => {
        for (const twist of both)
          await expectSameAsUnreduced(protocolOf(twist), protocolOf({ ...twist, site: 'none' }));
      }),
      RUNS,
    ),
);
