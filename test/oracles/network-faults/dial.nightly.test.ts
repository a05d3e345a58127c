// Linux drops an attempt to connect while the queue of a listener is full, as a dead machine would. The dial then takes over two minutes.
import { once } from 'node:events';
import { expect, test } from 'vitest';
import { sleep } from '../../unit/async/network/support.ts';
import { dialPort, serveInChild, stop } from './loopback.ts';

test.runIf(process.platform === 'linux')(
  'a dial that gets no answer fails with ETIMEDOUT, and no sooner than in memory',
  { timeout: 200_000 },
  async () => {
    const { child, port } = await serveInChild('net.createServer()', 1);
    await stop(child);
    for (let queued = 0; queued < 4; queued++) dialPort(port);
    await sleep(500);
    const start = performance.now();
    const [error] = await once(dialPort(port), 'error');
    expect(error).toMatchObject({ code: 'ETIMEDOUT', syscall: 'connect' });
    expect(performance.now() - start).toBeGreaterThanOrEqual(127_000);
  },
);
