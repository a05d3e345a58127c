// A fault that has a budget, but happens in no scope.

import { expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import { each, invariant, type Spec, spec, vocabulary } from '../../../../checker/index.ts';
import { expectVerdict, withPrintedAccept } from '../expect-verdict.ts';
import { duplicateNeverHappens } from './duplicate-never-happens.ts';
import { inertFault } from './inert-fault.ts';
import { tornWriteOfOneField } from './torn-write-of-one-field.ts';

const { role, protocol, step, send, start } = vocabulary<
  { kind: 'put' },
  'client' | 'store',
  'ask'
>();

const client = role<number>({
  initial: () => step(0, start('ask', 1)),
  timers: {
    ask: (asked) => asked === 0 && step(1, send('store', { kind: 'put' }), start('ask', 2)),
  },
});
const store = role({
  initial: () => ({ log: 0, table: 0 }),
  durable: ['log', 'table'],
  on: { put: () => step({ log: 1, table: 1 }) },
});
const model = protocol({
  name: 'store',
  roles: () => ({ client: { count: 1, role: client }, store: { count: 1, role: store } }),
});

/** A model that survives every fault. */
const storeWith = (settings: object): Spec =>
  spec(model, {
    about: 'a write counts once',
    crashing: ['store'],
    properties: [
      invariant(
        'once',
        each('store', ({ log }) => log <= 1),
      ),
    ],
    ...settings,
  });

test.each<[string, string, Spec]>([
  ['duplication', 'The bound flight ≤ 1 may leave no room', duplicateNeverHappens],
  [
    'duplication',
    'capacity ≤ 1',
    storeWith({ faults: { duplication: 1 }, network: 'fifo', capacity: 1 }),
  ],
  ['tornWrite', 'The only durable field of role db is disk.', tornWriteOfOneField],
  ['tornWrite', 'It needs a budget for crash too', storeWith({ faults: { tornWrite: 1 } })],
  ['restart and tornWrite', 'Also set crash=1,restart=1.', inertFault],
  ['diskLoss', 'It needs a budget for crash too', storeWith({ faults: { diskLoss: 1 } })],
  ['restart', 'Also set crash=1.', storeWith({ faults: { restart: 1 } })],
  ['crash', 'no process may crash', storeWith({ faults: { crash: 1 }, crashing: [] })],
  ['restart', 'no scope has both', storeWith({ scopes: { a: { crash: 1 }, b: { restart: 1 } } })],
])('%s never happens, and the report says "%s"', async (faults, cause, subject) => {
  const text = await expectVerdict(subject, 'UNTESTED');
  expect(text).toContain(`${faults} never happened`);
  expect(text).toContain(cause);
  expect((await check(withPrintedAccept(subject, text))).verdict).toBe('HOLDS');
});

test('the remedies show the bugs', async () => {
  await expectVerdict(duplicateNeverHappens, 'VIOLATED', { set: { flight: 2 } });
  await expectVerdict(inertFault, 'VIOLATED', { set: { crash: 1 } });
});

test('the user may turn off the crashes, but another setting excuses nothing', async () => {
  const subject = storeWith({ faults: { crash: 1, restart: 1, tornWrite: 1, diskLoss: 1 } });
  await expectVerdict(subject, 'HOLDS', { set: { crash: 0 } });
  await expectVerdict(inertFault, 'UNTESTED', { set: { loss: 0 } });
});

test('one scope in which the fault happens is enough', async () => {
  const subject = storeWith({ faults: { restart: 1 }, scopes: { a: {}, b: { crash: 1 } } });
  await expectVerdict(subject, 'HOLDS');
  await expectVerdict(subject, 'HOLDS', { scope: 'a' });
});

test.each([
  {},
  { network: 'fifo' },
  { network: 'any' },
  { synchronous: false },
  { equalMessages: 'merged' },
  { crash: 1, restart: 1, tornWrite: 1, diskLoss: 1, network: 'any' },
])('faults that can happen leave a pass intact with %o', async (set) => {
  const faults = { loss: 1, duplication: 1, partition: 1, pause: 1, jump: 1, late: 1 };
  const subject = storeWith({ faults, synchronous: true });
  expect((await check(subject, { set })).verdict).toBe('HOLDS');
});
