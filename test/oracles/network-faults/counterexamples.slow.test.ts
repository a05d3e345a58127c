import { describe, expect, test } from 'vitest';
import { sleep } from '../../unit/async/network/support.ts';
import { checkFailover, checkHeldWrite, checkPausedRegistry, SETTLE, WRONG } from './in-memory.ts';
import { dialPort, proxyTo, serve, serveInChild, stop } from './loopback.ts';
import { cache, type Dial, echo, failOver, member, registry, relay, writer } from './programs.ts';

const PATIENT = { timeout: 10_000 };

describe('a write that a partition has held overwrites a newer one', () => {
  test('but not without the partition, or after the fix', async () => {
    expect((await checkHeldWrite(false, 0)).verdict).toBe('HOLDS');
    expect((await checkHeldWrite(true, 1)).verdict).toBe('HOLDS');
  });

  test('behind a proxy that holds bytes', { retry: 2 }, async () => {
    const seen = { stored: 0, confirmed: 0 };
    const ofCache = await serve(cache(seen, false));
    const link = await proxyTo(ofCache);
    const ofRelay = await serve(relay(() => dialPort(link.port)));
    const put = writer(seen, (host) => dialPort(host === 'cache' ? ofCache : ofRelay));
    link.hold();
    await put();
    await put();
    expect(seen).toEqual({ stored: 2, confirmed: 2 });
    link.release();
    await expect.poll(() => seen, PATIENT).toEqual({ stored: 1, confirmed: 2 });
  });
});

describe('a paused server accepts a connection, and then fires a timer before it reads what has arrived', () => {
  test('but not without the pause', async () => {
    expect((await checkPausedRegistry(0)).verdict).toBe('HOLDS');
  });

  test.runIf(process.platform === 'linux')('after SIGSTOP', { retry: 2 }, async () => {
    const events: string[] = [];
    const note = (event: string) => void events.push(event);
    const { child, lines, port } = await serveInChild(`(${registry})(net, note)`);
    lines.on('line', note);
    const pause = async () => {
      await stop(child);
      await expect.poll(() => events, PATIENT).toEqual(['join']);
    };
    await member(() => dialPort(port), note, pause)();
    await sleep(1200);
    expect(events).toEqual(WRONG.slice(0, 2));
    child.kill('SIGCONT');
    await expect.poll(() => events, PATIENT).toEqual(WRONG);
  });
});

describe('a client stays with a dead machine, as its writes do not fail', () => {
  test('in memory', async () => {
    const { states, counterexample } = await checkFailover(false, true);
    expect(states).toBe(10);
    expect(counterexample?.text).toMatch(
      /primary +crashes: its machine answers nothing.*It holds 15\.\d min after/s,
    );
  });

  test('but not with silentBreaks: false, or after the fix', async () => {
    expect((await checkFailover(false, false)).verdict).toBe('HOLDS');
    expect((await checkFailover(true, true)).verdict).toBe('HOLDS');
  });

  test('behind a proxy that never passes anything on', async () => {
    const [primary, backup] = [await proxyTo(await serve(echo())), await serve(echo())];
    const dial: Dial = (host) => dialPort(host === 'primary' ? primary.port : backup);
    const [broken, fixed] = [{ host: '' }, { host: '' }];
    primary.hold();
    const stops = [failOver(broken, dial, false), failOver(fixed, dial, true)];
    await sleep(SETTLE);
    for (const stopClient of stops) stopClient();
    expect([broken.host, fixed.host]).toEqual(['primary', 'backup']);
  });
});
