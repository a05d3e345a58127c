import { afterAll, expect, test } from 'vitest';
import { Submission } from '../../../../checker/commands/queue/submit.ts';
import { UsageError } from '../../../../checker/language/errors.ts';
import { endServers, missingRedis, redisServer } from '../../../support/servers.ts';

afterAll(endServers);

const ignore = () => {};

// The first limit has an error reply, which is often lost. The second has none.
test.skipIf(missingRedis).for(['proto-max-bulk-len', 'client-query-buffer-limit'])(
  'a program above the %s of Redis is rejected in one line',
  async (limit) => {
    const redis = await redisServer({ [limit]: '1mb', appendonly: 'no' });
    const program = 'x'.repeat(5_000_000);
    const error = await Submission.connect(redis.url, program, ignore, ignore).catch(
      (thrown: unknown) => thrown,
    );
    expect(error).toBeInstanceOf(UsageError);
    expect(String(error)).toMatch(
      new RegExp(`^.* the program, which takes up to 5 MB\\. Raise .*${limit}.*$`),
    );
  },
);
