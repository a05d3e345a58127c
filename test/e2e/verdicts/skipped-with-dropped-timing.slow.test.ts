// A property that reads a timer only in a bad state is skipped by the scope with the bug, and decided by a harmless one.
import { expect, test } from 'vitest';
import { eachPair, invariant, type ProcessId, spec, vocabulary } from '../../../checker/index.ts';
import type { EnvironmentSettings } from '../../../checker/language/spec/environment.ts';
import { checkCommand } from '../../unit/commands/cli/fake-io.ts';

type Scopes = Readonly<Record<string, EnvironmentSettings>>;

const ANY = ['--set', 'network=any'];

const { role, protocol, step, send, start } = vocabulary<
  { kind: 'acquire' | 'granted' },
  'client' | 'lock',
  'lease'
>();
const client = role<'idle' | 'waiting' | 'holding' | 'done'>({
  initial: () => 'idle',
  actions: {
    acquire: (at) => at === 'idle' && step('waiting', send('lock', { kind: 'acquire' })),
  },
  on: { granted: (at) => at === 'waiting' && step('holding', start('lease', 2)) },
  timers: { lease: () => step('done') },
});
// The bug: the owner is not durable.
const lock = role<{ owner: ProcessId | null }>({
  initial: () => ({ owner: null }),
  on: {
    acquire: ({ owner }, { from }) =>
      owner === null && step({ owner: from }, send(from, { kind: 'granted' })),
  },
});
const roles = () => ({ client: { count: 2, role: client }, lock: { count: 1, role: lock } });
const lease = (scopes: Scopes) =>
  spec(protocol({ name: 'lease', roles }), {
    about: 'a lock that forgets its owner in a crash',
    synchronous: true,
    crashing: ['lock'],
    scopes,
    properties: [
      invariant(
        'leases never overlap',
        eachPair(
          'client',
          (one, other, { first, second, world }) =>
            one !== 'holding' ||
            other !== 'holding' ||
            !world.remaining(first, 'lease') ||
            !world.remaining(second, 'lease'),
        ),
      ),
    ],
  });
const CRASH = { crash: 1, restart: 1 };
const timed = lease({ calm: {}, 'a crash': CRASH });

test('it is violated with the declared timing', async () => {
  expect((await checkCommand(timed)).code).toBe(1);
});

test.each([[ANY], [[...ANY, '--set', 'synchronous=false']]])(
  'it is not decided by another scope with any network (%j)',
  async (options) => {
    const { code, text } = await checkCommand(timed, ...options);
    expect(text).toContain("(it reads remaining). It was skipped in the scope 'a crash'.");
    expect(code).toBe(3);
  },
);

test.each([{}, { crash: 1 }, { restart: 1 }])(
  'it is not decided by a timed scope with only the faults %j',
  async (calm) => {
    const { code, text } = await checkCommand(
      lease({ calm, 'a crash': { ...CRASH, network: 'any' } }),
    );
    expect(text).toContain('another network that also allows crashes and restarts.');
    expect(code).toBe(3);
  },
);

test('it is left to any ordinary scope by one that has no timing to drop, which the report names', async () => {
  const untimed = { ...CRASH, network: 'any', synchronous: false } as const;
  const { code, text } = await checkCommand(lease({ calm: {}, 'a crash': untimed }));
  expect(text).toContain(`"leases never overlap" was skipped in the scope 'a crash'.`);
  expect(text).not.toContain('dropped');
  expect(code).toBe(0);
});
