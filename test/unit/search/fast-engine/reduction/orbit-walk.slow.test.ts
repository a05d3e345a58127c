import { expect, test } from 'vitest';
import {
  MACHINE_SITES,
  machineOf,
  PROTOCOL_SITES,
  protocolOf,
} from '../../../../oracles/reference/six-processes.ts';
import { searchSpec } from '../../search-spec.ts';

/** The sample of permutations misses this order, so only the walk can show it. */
const SPECIAL = { named: [1, 4, 2], tickets: 3 };

test.each([
  ...MACHINE_SITES.map((site) => ({ site, subject: machineOf({ ...SPECIAL, site }) })),
  ...PROTOCOL_SITES.map((site) => ({ site, subject: protocolOf({ ...SPECIAL, site }) })),
])('the walk exposes a rare asymmetry in the $site (%#)', async ({ subject }) => {
  await expect(searchSpec(subject, { symmetry: 'prove' })).rejects.toThrow(
    'breaks the declared symmetry',
  );
});
