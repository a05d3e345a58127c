import { readFileSync } from 'node:fs';
import { Redis } from 'ioredis';
import { expect } from 'vitest';
import { check } from '../../../checker/commands/library/check.ts';
import { atEnd, FakeRedis, inEveryOrder, redis, spec } from '../../../checker/index.ts';
import { endServers, redisServer } from '../../support/servers.ts';
import { PROGRAMS, type Program, run } from './programs.ts';

const RECORDED: Record<string, readonly string[]> = JSON.parse(
  readFileSync(new URL('orders.json', import.meta.url), 'utf8'),
);

let url: string;
let client: Redis;

export async function connect(): Promise<void> {
  url = (await redisServer({ appendonly: 'no' })).markForTests();
  client = new Redis(url);
  await client.ping();
}

export function disconnect() {
  client.disconnect();
  return endServers();
}

/** @param wanted a search with re-execution ends once it has explored these orders */
async function explored(form: string, program: Program, pause: number, wanted: readonly string[]) {
  const orders = new Set<string>();
  const task = async ({ db }: { db: Pick<FakeRedis, 'get'> }) =>
    void orders.add(await run(program, () => db.get('k')));
  const about = { about: 'orders', properties: [], faults: { pause } };
  const isOpen = atEnd('an order is missing', () => wanted.some((order) => !orders.has(order)));
  const untilFound = { ...about, properties: [isOpen] };
  const onFake = { name: 'fake', tasks: { task } };
  const onServer = { name: 'server', tasks: { task: () => task({ db: client }) } };
  if (form === 'a snapshot')
    await check(spec(inEveryOrder({ ...onFake, world: { db: new FakeRedis() } }), about));
  else if (form === 'a live fake')
    await check(
      spec(
        inEveryOrder({ ...onFake, world: () => ({ db: { get: async () => null } }) }),
        untilFound,
      ),
    );
  else await check(spec(inEveryOrder({ ...onServer, world: { db: redis(url) } }), untilFound));
  return orders;
}

export async function expectExplored(form: string) {
  const missed: string[] = [];
  for (const { name, program } of PROGRAMS) {
    let open = RECORDED[name]!;
    for (let pause = 0; pause <= 1 && open.length > 0; pause++) {
      const orders = await explored(form, program, pause, open);
      open = open.filter((order) => !orders.has(order));
    }
    missed.push(...open.map((order) => `${name}: ${order}`));
  }
  expect(missed).toMatchSnapshot();
  expect(missed.length / Object.values(RECORDED).flat().length).toBeLessThanOrEqual(0.02);
}
