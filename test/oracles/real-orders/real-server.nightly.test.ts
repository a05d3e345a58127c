import { Redis } from 'ioredis';
import { afterAll, onTestFinished, test } from 'vitest';
import { inEveryOrder, redis, spec } from '../../../checker/index.ts';
import { endServers, missingRedis, redisServer } from '../../support/servers.ts';
import { expectExplored } from './explored.ts';

afterAll(endServers);

test.skipIf(missingRedis)('the recorded orders are explored with a real server', async () => {
  const url = (await redisServer({ appendonly: 'no' })).markForTests();
  const client = new Redis(url);
  onTestFinished(() => client.disconnect());
  await client.ping();
  await expectExplored(
    ({ task, untilFound }) => {
      const tasks = { task: () => task(() => client.get('k')) };
      const model = inEveryOrder({ name: 'server', world: { db: redis(url) }, tasks });
      return spec(model, { about: 'recorded orders', properties: [untilFound] });
    },
    () => true,
    { 'blocked 24': ['012515'], 'blocked 33': ['02131545', '02113455'] },
  );
});
