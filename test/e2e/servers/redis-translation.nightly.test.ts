import { Redis } from 'ioredis';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { check } from '../../../checker/commands/library/check.ts';
import { atEnd, inEveryOrder, redis, spec } from '../../../checker/index.ts';
import { endServers, missingRedis, redisServer } from '../../support/servers.ts';

afterAll(endServers);

/** Every command that Holds rewrites. `#` stands for a time, and older servers lack some of the commands. */
const COMMANDS = [
  ...['EXPIRE', 'PEXPIRE', 'EXPIREAT', 'PEXPIREAT'].flatMap((name) => [
    `${name} text # NX`,
    `H${name} hash # FIELDS 1 a`,
  ]),
  ...['TTL', 'PTTL', 'EXPIRETIME', 'PEXPIRETIME'].flatMap((name) => [
    `${name} text`,
    `H${name} hash FIELDS 1 a`,
  ]),
  ...[
    'SET text b EX # GET',
    'SET text b EX 500 PX 500000',
    'SET text b EX 500 KEEPTTL',
    'SET text b NX PXAT #',
  ],
  ...[
    'SETEX text # b',
    'PSETEX text # b',
    'GETEX text PX #',
    'GETEX hash EX 500',
    'MSETEX 1 text b EX #',
    'INCREX other BYINT 2 UBOUND 9 EX # ENX',
    'INCREX other EX 500 PERSIST',
  ],
  ...[
    'HSETEX hash EX # FIELDS 1 a b',
    'HGETEX hash EX # FIELDS 1 a',
    'RESTORE other # junk',
    'TIME',
  ],
  ...[
    'XADD stream * a b',
    'XADD text * a b',
    'XADD other NOMKSTREAM * a b',
    'XADD stream MAXLEN ~ 5 LIMIT 9 * a b',
  ],
  ...[
    'EVAL return(KEYS[2]) 2 a b',
    'EVAL_RO return(ARGV[1]) 0 a',
    'BLPOP list #',
    'BLMPOP # 1 list LEFT',
  ],
  'XREAD BLOCK # STREAMS stream 0',
];

const TIMES = [
  '0',
  '-1',
  '',
  'soon',
  '50000.5',
  '5e5',
  '0500000',
  ' 500000',
  '9223372036854775807',
];

/** A command with each time, cut off after each word, and with an extra word. */
function formsOf(line: string): readonly (readonly string[])[] {
  const withTime = (time: string) => line.split(' ').map((word) => (word === '#' ? time : word));
  const valid = [...withTime('500000'), 'extra'];
  return [
    ...valid.map((_, index) => valid.slice(0, index + 1)),
    ...(line.includes('#') ? TIMES.map(withTime) : []),
  ];
}

const SEED = `redis.call('DEL', 'hash', 'list', 'stream', 'other') redis.call('SET', 'text', 'a') redis.call('HSET', 'hash', 'a', 'a')
  redis.call('RPUSH', 'list', 'a') redis.call('XADD', 'stream', '1-1', 'a', 'a')`;
const READ = `return { redis.call('GET', 'text') or 0, redis.call('TTL', 'text') > 0 and 1 or 0, redis.call('XLEN', 'stream') }`;

/** The reply to each form and its effect, alone and inside MULTI, without the readings of the clock. */
async function observe(client: Redis, line: string): Promise<readonly string[]> {
  const observed: string[] = [];
  for (const [name = '', ...args] of formsOf(line))
    for (const send of [
      () => client.call(name, ...args),
      () =>
        client
          .multi()
          .call(name, ...args)
          .exec(),
    ]) {
      await client.eval(SEED, 0);
      const reply = await send().catch(String);
      const text = String([reply, await client.eval(READ, 0)]).replace(
        /\b\d{13}-\d+|\b\d{10},\d+/,
        'now',
      );
      observed.push(`${name} ${args.join(' ')}: ${text}`);
    }
  await client.multi().flushdb().set('holds:test', 1).exec();
  return observed;
}

test.skipIf(missingRedis)(
  'rewritten commands behave as without Holds, also if they are malformed',
  async () => {
    const url = (await redisServer({ appendonly: 'no', save: '' })).markForTests();
    const world = { cache: redis(url) };
    const client = new Redis(url);
    onTestFinished(() => client.disconnect());
    for (const line of COMMANDS) {
      const direct = await observe(client, line);
      let rewritten: readonly string[] = [];
      const ann = async () => {
        rewritten = await observe(client, line);
      };
      const model = inEveryOrder({ name: 'commands', world, tasks: { ann } });
      await check(spec(model, { about: line, properties: [atEnd('it ends', () => true)] }), {
        set: { maxSteps: 1000 },
        schedule: ['ann'],
      });
      expect.soft(rewritten).toEqual(direct);
    }
  },
);
