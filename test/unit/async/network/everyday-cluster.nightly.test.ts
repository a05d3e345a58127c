/**
 * A primary and a backup. The primary sends a heartbeat every 500 ms, whose answer is a lease of 3 s, and the backup takes over after 4 s.
 * An execution takes half a second, so the search must come to each bug early.
 */

import { createServer } from 'node:http';
import { expect, test } from 'vitest';
import { check, checkHistory, recorder } from '../../../../checker/commands/library/check.ts';
import {
  atEnd,
  because,
  choice,
  inEveryOrder,
  onCrash,
  register,
  spec,
} from '../../../../checker/index.ts';

class Disk {
  files: Record<string, number> = {};
  async read(path: string) {
    return this.files[path];
  }
  async write(path: string, value: number) {
    this.files[path] = value;
  }
  [onCrash]() {}
}
type Task = [{ disk: Pick<Disk, 'read' | 'write'> }, { bug: string }];

async function ask(node: string, path: string, timeout = 1000) {
  const response = await fetch(`http://${node}.invalid/${path}`, {
    signal: AbortSignal.timeout(timeout),
  });
  const text = await response.text();
  if (!response.ok) throw new Error(`${node} refuses`);
  return Number(text);
}
function serve(handle: (kind: string, value: number) => Promise<number>) {
  createServer((request, response) => {
    const [, kind = '', value] = `${request.url}`.split('/');
    handle(kind, Number(value)).then(
      (result) => response.end(`${result}`),
      () => response.writeHead(503).end(),
    );
  }).listen(80);
}

async function primary(...[{ disk }, { bug }]: Task) {
  let stored = (await disk.read('primary')) ?? 0;
  let leaseUntil = 0;
  let isUnsure = false;
  setInterval(async () => {
    const sentAt = performance.now();
    await ask('backup', 'beat').then(
      (value) => {
        leaseUntil = sentAt + 3000;
        if (value !== stored) isUnsure = true;
      },
      () => {},
    );
  }, 500);
  serve(async (kind, value) => {
    if (performance.now() >= leaseUntil) throw new Error('no lease');
    if (kind === 'write') {
      isUnsure = true;
      await ask('backup', `copy/${value}`).catch((error) => {
        if (bug !== 'alone-after-timeout') throw error;
      });
      stored = value;
      await disk.write('primary', value);
      isUnsure = false;
    }
    if (isUnsure) throw new Error('unsure');
    return stored;
  });
  return {};
}

async function backup(...[{ disk }, { bug }]: Task) {
  const state = {
    stored: (await disk.read('backup')) ?? 0,
    leads: (await disk.read('leads')) === 1,
  };
  let isTakingOver = state.leads;
  const takeover = setTimeout(
    async () => {
      isTakingOver = true;
      await disk.write('leads', 1);
      state.leads = true;
    },
    bug === 'early-takeover' ? 2000 : 4000,
  );
  serve(async (kind, value) => {
    const isFromPrimary = kind === 'beat' || kind === 'copy';
    if (isFromPrimary ? isTakingOver : !state.leads) throw new Error('wrong role');
    if (kind === 'beat') takeover.refresh();
    if (kind === 'copy' || kind === 'write') {
      await disk.write('backup', value);
      state.stored = value;
    }
    return state.stored;
  });
  return state;
}

const object = register(0);
let calls = recorder(object);
const either = (first: string, second: string, path: string) =>
  ask(first, path, 2000).catch(() => ask(second, path, 2000));
const write = () =>
  calls.call(
    'ann',
    { kind: 'write', value: 1 },
    async () => void (await either('backup', 'primary', 'write/1')),
  );
const read = () => calls.call('bob', { kind: 'read' }, () => either('primary', 'backup', 'read'));

const model = inEveryOrder({
  name: 'kv',
  network: true,
  parameters: { bug: choice('none', 'alone-after-timeout', 'early-takeover') },
  world: () => {
    calls = recorder(object);
    return { disk: new Disk() };
  },
  tasks: {
    primary,
    backup,
    client: () => ({ write: () => write().catch(() => {}), read: () => read().catch(() => {}) }),
  },
});

const kv = spec(model, {
  about: 'a primary with a lease, and a backup that takes over',
  faults: { partition: 1 },
  properties: [
    atEnd('the register is linearizable', () => {
      const { outcome, text } = checkHistory(calls.history, object);
      return outcome !== 'violated' || because(text);
    }),
  ],
});

test.each([
  ['early-takeover', 14],
  ['alone-after-timeout', 13],
])('%s is found after %i executions', async (bug, states) => {
  expect(await check(kv, { set: { bug } })).toMatchObject({ verdict: 'VIOLATED', states });
});
