// Correct models that a stricter check could easily reject.

import { test } from 'vitest';
import { expectVerdict } from '../expect-verdict.ts';
import { historyVariable } from './history-variable.ts';
import { messageBuiltInAdvance } from './message-built-in-advance.ts';
import { needsAFault } from './needs-a-fault.ts';
import { readsInFlight } from './reads-in-flight.ts';
import { smallerSizes } from './smaller-sizes.ts';
import { snapshotInACopy } from './snapshot-in-a-copy.ts';
import { tableSizedByBound } from './table-sized-by-bound.ts';
import { typeInvariant } from './type-invariant.ts';
import { writeWithoutReply } from './write-without-reply.ts';

test.each([
  historyVariable,
  messageBuiltInAdvance,
  needsAFault,
  readsInFlight,
  smallerSizes,
  snapshotInACopy,
  tableSizedByBound,
  typeInvariant,
  writeWithoutReply,
])('$name holds', async (subject) => {
  await expectVerdict(subject, 'HOLDS');
});

test('a message that other settings never send is no slip', async () => {
  await expectVerdict(messageBuiltInAdvance, 'HOLDS', { set: { clients: 1 } });
});

test('one scope, and any network, hold', async () => {
  await expectVerdict(smallerSizes, 'HOLDS', { scope: 'calm' });
  await expectVerdict(smallerSizes, 'HOLDS', { set: { network: 'any' } });
});

test('settings under which a trigger or a witness never occurs are UNTESTED', async () => {
  await expectVerdict(needsAFault, 'UNTESTED', { set: { crash: 0, restart: 0 } });
  await expectVerdict(smallerSizes, 'UNTESTED', { set: { nodes: 2 } });
});
