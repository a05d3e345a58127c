import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, symlinkSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { afterAll, expect, test } from 'vitest';
import { endServers, killed, missingRedis, redisServer } from '../../support/servers.ts';
import { type Ended, folder, started } from '../../unit/commands/cli/started.ts';
import { begun, shortLockWorker, worker } from '../../unit/commands/queue/workers.ts';

afterAll(endServers);

/** These depend on the machine, or on branch coverage, which a resumed search does not measure. */
const VARYING = ['seconds', 'bytesPerState', 'workers', 'diagnostics', 'notes'];

/** The JSON report of a command, without the fields that may vary. */
const found = ({ code, out }: Ended) => ({
  code,
  report: JSON.parse(out, (key, value) => (VARYING.includes(key) ? undefined : value)),
});

const search = ['paxos', '--scope', 'deep', '--format', 'json'];

/** Begins a command, and kills it after some seconds, unless it has ended. */
async function killedAfter(seconds: number, args: readonly string[]): Promise<void> {
  const program = [resolve('checker/commands/cli/holds.mjs'), 'check', ...args];
  const child = spawn(process.execPath, program, { stdio: 'ignore' });
  const exit = once(child, 'exit');
  await Promise.race([exit, setTimeout(1000 * seconds)]);
  child.kill('SIGKILL');
  await exit;
}

test('a search on disk that is killed again and again finds the same as one in memory', {
  timeout: 300_000,
}, async () => {
  const args = [...search, '--disk', join(folder, 'search')];
  for (const seconds of [1, 2.5, 1.5, 3, 2, 3.5]) await killedAfter(seconds, args);
  expect(found(await started(args))).toEqual(found(await started(search)));
});

test.skipIf(missingRedis)(
  'workers, commands and a server of a queue that are killed change nothing',
  {
    timeout: 300_000,
  },
  async () => {
    const redis = await redisServer();
    // Its 7.5 million states take far longer than the kills.
    const deep = 'raft --scope deep --set duplication=0 --symmetry off --format json'.split(' ');
    const [asked, mounted] = [join(folder, 'queued'), join(folder, 'mounted')];
    const args = [...deep, '--disk', asked, '--queue', redis.url];
    // The next worker has the folder under another path.
    mkdirSync(asked);
    symlinkSync(asked, mounted);
    let [one, command] = [await shortLockWorker(redis.url), begun(args)];
    for (const end of ['command', 'worker', 'server', 'command']) {
      await setTimeout(2000);
      if (end === 'server') await redis.restart();
      if (end === 'worker') {
        await killed(one);
        one = await worker(redis.url, '--disk', mounted);
      }
      if (end === 'command') {
        await killed(command);
        command = begun(args);
      }
    }
    await killed(command);
    expect(found(await started(args))).toEqual(found(await started(deep)));
  },
);
