// A job that exceeds `maxExecutionTime` loses the lock by design. The other jobs must still exclude each other.
import AsyncLock from 'async-lock';
import { inEveryOrder, invariant, reachable, spec } from 'holds';

class Api {
  async work(_job: string) {}
}

function server({ api }: { api: Api }) {
  const lock = new AsyncLock();
  const running = new Set<string>();
  const run = async (job: string) => {
    running.add(job);
    await api.work(job);
    running.delete(job);
    return 'done';
  };
  const acquire = (job: string, options = {}) =>
    lock.acquire('key', () => run(job), options).catch(() => 'timed out');
  return {
    // A timer of 1 ms races with the response.
    slow: () => acquire('slow', { maxExecutionTime: 1 }),
    ann: () => acquire('ann'),
    bob: () => acquire('bob'),
    get overlap() {
      return running.has('ann') && running.has('bob');
    },
  };
}

export const asyncLock = spec(
  inEveryOrder({ name: 'async-lock', world: { api: new Api() }, tasks: { server } }),
  {
    about: 'one of three jobs has a time limit',
    properties: [
      invariant('jobs without a limit exclude each other', ({ server }) => !server.overlap),
      reachable('the slow job times out', ({ server }) => server.slow?.result === 'timed out'),
    ],
  },
);
