import { expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import { atEnd, inEveryOrder, spec } from '../../../../checker/index.ts';
import { Api, type Client, endsOf } from '../results.ts';

function busyWait(milliseconds: number): void {
  for (const end = Date.now() + milliseconds; Date.now() < end; );
}

interface Stalls {
  readonly beforeAll?: () => unknown;
  readonly inFirst?: () => void;
}

/** Timers a, b and c are due at 200, 260 and 320 ms, and a and c have the same delay. */
async function orderOfTimers({ beforeAll, inFirst }: Stalls): Promise<string> {
  let order = '';
  const after = (delay: number, name: string, then = () => {}) =>
    new Promise<void>((resolve) =>
      setTimeout(() => {
        order += name;
        resolve(then());
      }, delay),
    );
  const early = [after(200, 'a', inFirst), after(260, 'b')];
  await after(120, '');
  const late = after(200, 'c');
  await beforeAll?.();
  await Promise.all([...early, late]);
  return order;
}

type Task = (api: Client) => Promise<string>;

async function ordersWithSnapshots(task: Task, pause: number): Promise<readonly string[]> {
  const { ends } = await endsOf(({ api }) => task(api), { pause });
  return ends.map((end) => end.replace(/^done "(.*)"$/, '$1'));
}

async function ordersWithLiveFakes(task: Task, pause: number): Promise<readonly string[]> {
  const orders = new Set<string>();
  const model = inEveryOrder({
    name: 'timers',
    world: () => ({ api: new Api() }),
    tasks: { run: ({ api }) => api.one().then(() => task(api)) },
  });
  const noting = spec(model, {
    about: 'timers',
    properties: [atEnd('it is noted', ({ run }) => void orders.add(String(run.result)))],
  });
  await check(noting, { set: { pause } });
  return [...orders].sort();
}

const EXECUTORS = [ordersWithSnapshots, ordersWithLiveFakes];

test('after a stall, all due timers of one delay may fire first, as in Node.js', async () => {
  const task = () => orderOfTimers({ beforeAll: () => busyWait(250) });
  const real = await task();
  for (const ordersOf of EXECUTORS) {
    const orders = await ordersOf(task, 0);
    expect(orders).toEqual(['abc', 'acb']);
    expect(orders).toContain(real);
  }
});

test('the fault pause is such a stall, but a slow call is not', async () => {
  const task: Task = (api) => orderOfTimers({ beforeAll: () => api.two() });
  for (const ordersOf of EXECUTORS) {
    expect(await ordersOf(task, 1)).toContain('acb');
    expect(await ordersOf(task, 0)).toEqual(['abc']);
  }
});

test.each<[string, Stalls]>([
  ['there is no stall', {}],
  ['the stall ends before the last timer is due', { beforeAll: () => busyWait(150) }],
  ['the stall begins in the first timer', { inFirst: () => busyWait(250) }],
])('timers keep the order of their deadlines if %s', async (_, stalls) => {
  for (const ordersOf of EXECUTORS)
    expect(await ordersOf(() => orderOfTimers(stalls), 0)).toEqual(['abc']);
});
