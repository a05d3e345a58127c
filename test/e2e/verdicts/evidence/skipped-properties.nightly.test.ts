import { expect, test } from 'vitest';
import {
  behaviour,
  each,
  eventually,
  invariant,
  refines,
  spec,
  system,
  vocabulary,
  weak,
} from '../../../../checker/index.ts';
import { jsonOf, textOf } from './report.ts';

const { role, protocol, step, send } = vocabulary<{ kind: 'ask' | 'grant' }, 'server' | 'client'>();
const server = role<boolean>({
  initial: () => false,
  on: { ask: (_, { from }) => step(true, send(from, { kind: 'grant' })) },
});
const client = role<'waiting' | 'inside'>({
  initial: () => step('waiting', send('server', { kind: 'ask' })),
  on: { grant: () => step('inside') },
});
const model = protocol({
  name: 'asking',
  roles: () => ({ server: { count: 1, role: server }, client: { count: 1, role: client } }),
});
const door = system({
  name: 'door',
  define: () => behaviour({ open: false }, { open: () => ({ open: true }) }),
});

const asking = spec(model, {
  about: 'a client asks once, and never retries',
  scopes: { plain: {}, 'any network': { network: 'any' } },
  properties: [
    invariant(
      'granted first',
      ({ client, server }) => !client.includes('inside') || server.includes(true),
    ),
    eventually(
      'enters',
      each('client', (at) => at === 'inside'),
      { fairness: weak('deliver') },
    ),
    refines('door', door, {
      map: ({ client }) => ({ open: client.includes('inside') }),
      keeps: weak('open'),
      fairness: weak('deliver'),
    }),
  ],
});

test.each([
  [['--property=granted first'], 'Not checked: crashes, restarts; progress.'],
  [
    ['--property=enters'],
    'Not checked: crashes, restarts, lost messages, duplicate deliveries, partitions, pauses.',
  ],
  [
    [],
    '* Not checked with unlimited faults, lost messages, duplicate deliveries, partitions, pauses. Not checked: crashes, restarts.',
  ],
])('a fault is tried only in a scope that decides the property: %j', async (options, faults) => {
  const text = await textOf(asking, ...options);
  expect(text).toContain(faults);
});

test('JSON lists a fault that is untried for one property', async () => {
  expect((await jsonOf(asking)).untriedFaults).toContain('loss');
});

test('--property names all that it skips, including the keeps of a selected refinement', async () => {
  expect(
    await textOf(asking, '--details', '--scope=plain', '--set=loss=1', '--property=door'),
  ).toContain('3 other properties were not checked: "granted first", "enters", "door: fairness".');
});
