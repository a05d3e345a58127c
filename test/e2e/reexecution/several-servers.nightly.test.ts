import { Redis } from 'ioredis';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { check } from '../../../checker/commands/library/check.ts';
import { atEnd, inEveryOrder, redis, spec } from '../../../checker/index.ts';
import { endServers, missingRedis, redisServer } from '../../support/servers.ts';

afterAll(endServers);

test.skipIf(missingRedis)('with two servers of one kind, each step names its server', async () => {
  const [east = '', west = ''] = (await Promise.all([redisServer(), redisServer()])).map((server) =>
    server.markForTests(),
  );
  async function voter(name: string) {
    const clients = [east, west].map((url) => new Redis(url));
    onTestFinished(() => void clients.map((client) => client.disconnect()));
    await Promise.all(clients.map((client) => client.ping()));
    return async () => {
      const votes = await Promise.all(clients.map((client) => client.set('lock', name, 'NX')));
      return votes.every((vote) => vote === 'OK');
    };
  }
  const model = inEveryOrder({
    name: 'votes',
    world: { east: redis(east), west: redis(west) },
    tasks: { ann: await voter('ann'), bob: await voter('bob') },
  });
  const { counterexample } = await check(
    spec(model, {
      about: 'a lock on two servers',
      properties: [atEnd('somebody wins', ({ ann, bob }) => Boolean(ann.result || bob.result))],
    }),
  );
  const places = counterexample?.text.match(/ NX on \w+/g)?.toSorted();
  expect(places).toEqual([' NX on east', ' NX on east', ' NX on west', ' NX on west']);
});
