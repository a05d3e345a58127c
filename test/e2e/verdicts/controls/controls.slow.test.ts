// Correct models that a stricter check could easily reject. Each gets the same verdict from the command and from toHold().

import { expect, test } from 'vitest';
import { checkCommand } from '../../../unit/commands/cli/fake-io.ts';
import { expectVerdict, withPrintedAccept } from '../expect-verdict.ts';
import { callCounter } from './call-counter.ts';
import { factThatIsOnlyTrue } from './fact-that-is-only-true.ts';
import { fieldForTheTrace } from './field-for-the-trace.ts';
import { heartbeatsWithLatency } from './heartbeats-with-latency.ts';
import { historyVariable } from './history-variable.ts';
import { messageBuiltInAdvance } from './message-built-in-advance.ts';
import { needsAFault } from './needs-a-fault.ts';
import { onlyAsserts } from './only-asserts.ts';
import { optionalMessageField } from './optional-message-field.ts';
import { readsInFlight } from './reads-in-flight.ts';
import { smallerSizes } from './smaller-sizes.ts';
import { snapshotInACopy } from './snapshot-in-a-copy.ts';
import { tableOfNumbers } from './table-of-numbers.ts';
import { tableSizedByBound } from './table-sized-by-bound.ts';
import { typeInvariant } from './type-invariant.ts';
import { typeInvariantRepeatsBound } from './type-invariant-repeats-bound.ts';
import { writeWithoutReply } from './write-without-reply.ts';

test.each([
  historyVariable,
  messageBuiltInAdvance,
  needsAFault,
  optionalMessageField,
  readsInFlight,
  smallerSizes,
  snapshotInACopy,
  tableSizedByBound,
  typeInvariant,
  writeWithoutReply,
])('$name holds', async (subject) => {
  await expectVerdict(subject, 'HOLDS');
});

test.each([tableOfNumbers, typeInvariantRepeatsBound])(
  'the invariant of $name is false beyond a bound',
  async (subject) => {
    expect(await expectVerdict(subject, 'VIOLATED')).toContain('The last step exceeds the bound');
  },
);

test.each([
  ['hidden-state', callCounter],
  ['bare-boolean-fact', factThatIsOnlyTrue],
  ['misspelt-field', fieldForTheTrace],
  ['latency-limited', heartbeatsWithLatency],
  ['no-properties', onlyAsserts],
])(
  'a correct model with the warning %s needs only the line that its report prints',
  async (code, subject) => {
    const text = await expectVerdict(subject, 'UNTESTED');
    expect(text).toContain(`does not count because of ${code}.`);
    await expectVerdict(withPrintedAccept(subject, text), 'HOLDS');
  },
);

test('a higher bound on messages does not limit the latency', async () => {
  await expectVerdict(heartbeatsWithLatency, 'HOLDS', { set: { inFlight: 6 } });
});

test('a message that other settings never send is no slip', async () => {
  await expectVerdict(messageBuiltInAdvance, 'HOLDS', { set: { clients: 1 } });
});

test('one scope, and any network, hold', async () => {
  await expectVerdict(smallerSizes, 'HOLDS', { scope: 'calm' });
  await expectVerdict(smallerSizes, 'HOLDS', { set: { network: 'any' } });
});

test('a sweep may have rows that are too small for a witness', async () => {
  expect((await checkCommand(smallerSizes, '--sweep', 'nodes=1..3')).code).toBe(0);
});

test('settings under which a trigger or a witness never occurs are UNTESTED', async () => {
  await expectVerdict(needsAFault, 'UNTESTED', { set: { crash: 0, restart: 0 } });
  await expectVerdict(smallerSizes, 'UNTESTED', { set: { nodes: 2 } });
});
