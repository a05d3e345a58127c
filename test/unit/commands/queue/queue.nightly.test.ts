import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import {
  endServers,
  missingRedis,
  type RedisServer,
  redisServer,
} from '../../../support/servers.ts';
import { started } from '../cli/started.ts';
import { outcome } from './outcome.ts';
import { worker } from './workers.ts';

const DEADLY = 'test/unit/commands/queue/deadly.ts';

describe.skipIf(missingRedis)('a queue', { timeout: 120_000 }, () => {
  afterAll(endServers);

  let redis: RedisServer;
  beforeAll(async () => {
    redis = await redisServer();
  });

  test('a search that has killed three workers is abandoned: 3', async () => {
    await Promise.all([worker(redis.url), worker(redis.url)]);
    const { code, out } = await started([DEADLY, '--queue', redis.url]);
    expect(code).toBe(3);
    expect(out).toContain('INCONCLUSIVE  deadly');
    expect(out).toContain('Every queue worker that took this search died');
  });

  test('larger searches run on a queue, too', async () => {
    await worker(redis.url);
    const { code, out } = await outcome(['--for', '60s', '--queue', redis.url], 'larger');
    // One variant fails only in the deep scope.
    expect(out).toMatch(/UNTESTED {2}tickets.*1 planted bug was not caught/);
    expect(code).toBe(1);
    expect(out).toMatch(/Beyond the scopes: \d+ larger searches in, \d+ complete, no violation/);
    expect(out).toMatch(/two buyers +2 → 3/);
  });
});
