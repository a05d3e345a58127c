import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import { each, invariant, spec, vocabulary } from '../../../../checker/index.ts';
import { searchSpec } from '../search-spec.ts';

const { role, protocol, step, send } = vocabulary<
  { kind: 'put' | 'giveUp' | 'cleanUp' },
  'client' | 'janitor' | 'store'
>();
const client = role<number>({
  initial: () => step(1, send('store', { kind: 'put' })),
  onDisconnect: (tries) =>
    tries < 3 &&
    step(
      tries + 1,
      tries < 2 ? send('store', { kind: 'put' }) : send('janitor', { kind: 'giveUp' }),
    ),
});
const janitor = role<null>({
  initial: () => null,
  on: { giveUp: (me) => step(me, send('store', { kind: 'cleanUp' })) },
});
// A tombstone swallows one late put, and is then removed.
const store = role<{ isCancelled: boolean; has: string }>({
  initial: () => ({ isCancelled: false, has: 'nothing' }),
  on: {
    put: (me) => step({ ...me, has: me.has === 'tombstone' ? 'nothing' : 'object' }),
    cleanUp: () => step({ isCancelled: true, has: 'tombstone' }),
  },
});
const roles = () => ({
  client: { count: 1, role: client },
  janitor: { count: 1, role: janitor },
  store: { count: 1, role: store },
});

const tombstone = spec(protocol({ name: 'tombstone', roles }), {
  about: 'a client tries twice, and then has its object removed',
  network: 'fifo',
  connections: ['put'],
  equalMessages: 'merged',
  faults: { disconnect: 'unlimited' },
  properties: [
    invariant(
      'a cancelled object is gone',
      each('store', ({ isCancelled, has }) => !isCancelled || has !== 'object'),
    ),
  ],
});

const CODE = 'unlimited-drops-messages';

test('the warning suggests the finite budget that finds the bug', async () => {
  const { diagnostics } = await check(tombstone);
  expect(diagnostics.find(({ code }) => code === CODE)).toMatchObject({
    severity: 'warning',
    remedy: expect.stringContaining('--set disconnect=2'),
  });
  expect((await check(tombstone, { set: { disconnect: 2 } })).verdict).toBe('VIOLATED');
});

const CRASHES = { crash: 'unlimited', restart: 'unlimited' } as const;

// The process with the lower id lists the breaks of a pair, so the receiver is tried on either side of the janitor.
test.each([
  ['client', 2, { disconnect: 'unlimited' }, 'janitor', true],
  ['store', 2, { disconnect: 'unlimited' }, 'janitor', true],
  ['store', 1, { disconnect: 'unlimited' }, 'janitor', false],
  ['store', 2, { disconnect: 2 }, 'janitor', false],
  ['store', 2, CRASHES, 'janitor', true],
  ['client', 2, { ...CRASHES, disconnect: 1 }, 'client', false],
] as const)(
  'sending to %s %i times under %o, if the %s may crash, warns: %s',
  async (to, times, faults, crashing, warns) => {
    const idle = { count: 1, role: role({ initial: () => 0 }) };
    const sender = role<number>({
      initial: () => 0,
      durable: 'everything',
      actions: { put: (sent) => sent < times && step(sent + 1, send(to, { kind: 'put' })) },
    });
    const model = protocol({
      name: 'puts',
      roles: () => ({ client: idle, janitor: { count: 1, role: sender }, store: idle }),
    });
    const puts = spec(model, {
      about: 'puts',
      network: 'fifo',
      connections: 'all',
      crashing: [crashing],
      faults,
      properties: [],
    });
    const disk = { folder: mkdtempSync(join(tmpdir(), 'breaks-')), interval: 0 };
    onTestFinished(() => rmSync(disk.folder, { recursive: true }));
    for (const options of [{ engine: 'reference' } as const, { disk }, { disk }]) {
      const { hasOverflowed = false } = await searchSpec(puts, options);
      expect(hasOverflowed).toBe(warns);
    }
  },
);
