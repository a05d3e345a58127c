import { Mutex, Semaphore } from 'async-mutex';
import CircuitBreaker from 'opossum';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { runsToDrive } from '../../../../checker/commands/library/vitest.ts';
import type { ProcessId } from '../../../../checker/index.ts';
import { circuitBreaker } from '../../../../models/circuit-breaker.ts';
import { lockServer } from '../../../../models/lock-server.ts';
import { circuitBreakerSpec } from '../../../../specs/circuit-breaker.ts';
import { lockServerSpec } from '../../../../specs/lock-server.ts';

describe('async-mutex', async () => {
  const runs = await runsToDrive(lockServer, lockServerSpec);

  /** Lets a mutex play the lock server. @param acquire returns a function that releases it */
  const drive = (run: (typeof runs)[number], acquire: () => Promise<() => void>) => {
    const releases = new Map<ProcessId, () => void>();
    const granted: ProcessId[] = [];
    return run.drive({
      roles: {
        server: {
          on: {
            acquire({ from }) {
              void acquire().then((release) => {
                releases.set(from, release);
                granted.push(from);
              });
            },
            release: ({ from }) => releases.get(from)!(),
          },
        },
      },
      compare: (_, sent) => expect(granted.splice(0)).toEqual(sent.map(({ to }) => to)),
    });
  };

  test.each(runs)('a mutex is a lock server: $name', (run) => {
    const mutex = new Mutex();
    return drive(run, () => mutex.acquire());
  });

  test('a semaphore of 2 is not a lock server', async () => {
    const drives = runs.map((run) => {
      const semaphore = new Semaphore(2);
      return drive(run, async () => (await semaphore.acquire())[1]);
    });
    await expect(Promise.all(drives)).rejects.toThrow('The implementation differs');
  });
});

describe('opossum', async () => {
  const TICK = 1000;
  const runs = await runsToDrive(circuitBreaker, circuitBreakerSpec);
  afterEach(() => void vi.useRealTimers());

  test.each(runs)('opens and closes as the model does: $name', (run) => {
    vi.useFakeTimers();
    const replies = new Map<ProcessId, () => void>();
    const call = (client: ProcessId) =>
      new Promise<void>((reply) => void replies.set(client, reply));
    const breaker = new CircuitBreaker(call, {
      timeout: TICK,
      resetTimeout: 2 * TICK,
      volumeThreshold: 2,
      errorThresholdPercentage: 50,
    });
    return run.drive({
      roles: {
        breaker: {
          on: {
            call: ({ from }) => void breaker.fire(from).catch(() => {}),
            reply: ({ client }) => replies.get(client)!(),
          },
        },
      },
      tick: () => vi.advanceTimersByTimeAsync(TICK),
      compare(state) {
        const at = breaker.closed ? 'closed' : breaker.halfOpen ? 'halfOpen' : 'open';
        expect(at).toBe(state.breaker.first()?.at);
      },
    });
  });
});
