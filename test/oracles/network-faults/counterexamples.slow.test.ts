// A partition, a pause and a dead machine each give a counterexample in memory, and the same program then fails alike on loopback sockets.
import net from 'node:net';
import { describe, expect, test } from 'vitest';
import { check } from '../../../checker/commands/library/check.ts';
import { atEnd, inEveryOrder, spec } from '../../../checker/index.ts';
import { checkNodes, ignore, PORT, sleep } from '../../unit/async/network/support.ts';
import { dialPort, proxyTo, serve, serveInChild, stop } from './loopback.ts';
import { cache, type Dial, echo, failOver, member, registry, relay, writer } from './programs.ts';

const dialNode: Dial = (host) => net.connect(PORT, `${host}.invalid`).on('error', ignore);
const PATIENT = { timeout: 10_000 };

describe('a write that a partition has held overwrites a newer one', () => {
  async function inMemory(isFixed: boolean, partition: number) {
    const seen = { stored: 0, confirmed: 0 };
    const tasks = {
      cache: () =>
        void cache(Object.assign(seen, { stored: 0, confirmed: 0 }), isFixed).listen(PORT),
      relay: () => void relay(dialNode).listen(PORT),
      app() {
        const put = writer(seen, dialNode);
        return { first: put, second: put };
      },
    };
    const set = { partition, preemptions: 0 };
    return { ...(await checkNodes(tasks, () => seen.stored >= seen.confirmed, set)), seen };
  }

  test('in memory', async () => {
    const { counterexample, seen } = await inMemory(false, 1);
    expect(seen).toEqual({ stored: 1, confirmed: 2 });
    const sides = 'cache is cut off: it cannot reach relay, but app still reaches both sides';
    expect(counterexample?.text).toContain(sides);
    expect(counterexample?.text).toMatch(/heals: after .*\n.*cache +receives 0x01 from relay/);
  });

  test('but not without the partition, or after the fix', async () => {
    expect((await inMemory(false, 0)).verdict).toBe('HOLDS');
    expect((await inMemory(true, 1)).verdict).toBe('HOLDS');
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
  const WRONG = ['join', 'connected', 'evicted', 'leave'];

  async function inMemory(pause: number) {
    const events: string[] = [];
    const note = (event: string) => void events.push(event);
    const tasks = {
      registry() {
        events.length = 0;
        registry(net, note).listen(PORT);
      },
      member: () => ({ visit: member(dialNode, note) }),
    };
    const isRight = () => events.join() !== WRONG.join();
    return checkNodes(tasks, isRight, { pause, preemptions: 0 });
  }

  test('in memory, and only with the pause', async () => {
    expect((await inMemory(1)).counterexample?.text).toMatch(/registry +is paused/);
    expect((await inMemory(0)).verdict).toBe('HOLDS');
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
  const SETTLE = 4000;

  function inMemory(isFixed: boolean, silentBreaks: boolean) {
    const model = inEveryOrder({
      name: 'failover',
      network: { settle: SETTLE, silentBreaks },
      tasks: {
        primary: () => void echo().listen(PORT),
        backup: () => void echo().listen(PORT),
        client() {
          const seen = { host: '' };
          failOver(seen, dialNode, isFixed);
          return { seen, look: ignore };
        },
      },
    });
    const failover = spec(model, {
      about: 'a client fails over',
      faults: { crash: 1 },
      crashing: ['primary'],
      properties: [
        atEnd(
          'it uses a live server',
          ({ primary, client }) => primary.at !== 'down' || client.seen?.host === 'backup',
        ),
      ],
    });
    return check(failover, { set: { preemptions: 0 } });
  }

  test('in memory', async () => {
    const text = (await inMemory(false, true)).counterexample?.text;
    expect(text).toMatch(/primary +crashes: its machine answers nothing/);
    expect(text).toMatch(/It holds 15\.\d min after/);
  });

  test('but not with silentBreaks: false, or after the fix', async () => {
    expect((await inMemory(false, false)).verdict).toBe('HOLDS');
    expect((await inMemory(true, true)).verdict).toBe('HOLDS');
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
