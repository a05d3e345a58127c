import fc from 'fast-check';
import { Redis } from 'ioredis';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { FakeRedis } from '../../../checker/index.ts';
import { runs } from '../../support/samples.ts';
import { endServers, missingRedis, redisServer } from '../../support/servers.ts';

afterAll(endServers);

type Command = readonly [name: string, ...args: unknown[]];

const RELEASE =
  "if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) else return 0 end";

/** Mostly a usual value, and sometimes one that is converted or rejected. */
const mostly = (usual: readonly unknown[], ...odd: readonly unknown[]) =>
  fc.oneof(
    { arbitrary: fc.constantFrom(...usual), weight: 4 },
    { arbitrary: fc.constantFrom(...odd), weight: 1 },
  );

/** None of these is UTF-8 except the last, which is what the others decode to. */
const BINARY = ['ff', 'fe', 'e282', '41c3a9ff', 'efbfbd'].map((hex) => Buffer.from(hex, 'hex'));

const KEYS = ['a', 'b', 'constructor', '__proto__', '', '7', ...BINARY];
const key = mostly(['a', 'b'], 'constructor', '__proto__', '', 7, ...BINARY);
const value = mostly(
  ['1', 7, 'x'],
  ...['', '1.0', ' 1', '007', '-0', '1e3', '9007199254740993', '9223372036854775807'],
  ...[null, undefined, 1.5, Buffer.from('x'), ...BINARY],
);

// Lifetimes differ by far more than a test takes.
const seconds = mostly([1000, 2000], 0, -1, 1.5, '1000', Number.NaN);
const milliseconds = mostly([1_500_000], 0, -1, 0.5, '1500000');

const spread = (...parts: readonly fc.Arbitrary<unknown>[]) =>
  fc
    .tuple(...parts)
    .map((all): Command => [String(all[0]), ...all.slice(1, -1), ...Object(all.at(-1))]);
const named = (...names: readonly string[]) => fc.constantFrom(...names);
const none = fc.constant([]);

const setOptions = fc
  .array(
    fc.oneof(
      mostly([['NX'], ['XX'], ['nx']], ['EX'], [100], ['soon']),
      fc.tuple(named('EX', 'ex'), seconds),
      fc.tuple(named('PX'), milliseconds),
    ),
    { maxLength: 2 },
  )
  .map((options) => options.flat());

const expireOptions = mostly([[]], ['NX'], ['xx'], ['NX', 'XX'], ['GT', 'LT'], ['soon']);
const keys = fc.array(key, { maxLength: 3 }).chain((all) => fc.constantFrom(all, [all]));

const command = fc.oneof(
  spread(named('get', 'incr', 'decr', 'ttl', 'pttl'), key, mostly([[]], [], ['more'])),
  spread(named('del', 'exists', 'mget'), keys),
  { arbitrary: spread(named('set'), key, value, setOptions), weight: 3 },
  spread(named('setnx'), key, value, none),
  spread(named('setex'), key, seconds, value, none),
  spread(named('incrby'), key, mostly([3, -3], '2', 0.5), none),
  spread(named('expire'), key, seconds, expireOptions),
  spread(named('expire'), key, fc.constant(1700), fc.constantFrom(['GT'], ['LT'], ['XX', 'LT'])),
  spread(named('pexpire'), key, milliseconds, expireOptions),
  spread(named('eval'), fc.constant(RELEASE), mostly([1], '1'), key, value, none),
);

const call = (target: object, [name, ...args]: Command) => Object(target)[name](...args);

type Client = { readonly multi: (commands?: never) => { exec(): Promise<unknown> } };

/** The ways to send commands. */
const STYLES = {
  alone: (redis: Client, [first]: readonly Command[]) => call(redis, first!),
  chained: (redis: Client, commands: readonly Command[]) =>
    commands.reduce<ReturnType<Client['multi']>>(call, redis.multi()).exec(),
  'one statement each'(redis: Client, commands: readonly Command[]) {
    const multi = redis.multi();
    for (const one of commands) call(multi, one);
    return multi.exec();
  },
  'as a list': (redis: Client, commands: readonly Command[]) =>
    call(redis, ['multi', commands.map((one) => [...one])]).exec(),
};

const step = fc.oneof(
  { arbitrary: fc.tuple(fc.constant('alone' as const), fc.tuple(command)), weight: 6 },
  fc.tuple(
    fc.constantFrom('chained', 'one statement each', 'as a list'),
    fc.array(command, { maxLength: 3 }),
  ),
);

/** Errors are compared by name and message, and lifetimes after rounding, since the server's clock runs. */
function normalised(reply: unknown): unknown {
  if (Array.isArray(reply)) return reply.map(normalised);
  if (reply instanceof Error)
    return [
      `${reply.name}: ${reply.message.trim()}`,
      normalised(Reflect.get(reply, 'previousErrors')),
    ];
  if (typeof reply !== 'number' || reply < 900) return reply;
  // ioredis rounds unsafe integers in its own way.
  if (reply > 3e6) return reply.toPrecision(12);
  const unit = reply < 1e4 ? 100 : 100_000;
  return Math.round(reply / unit) * unit;
}

/** How often a lifetime is set with `GT` or `LT`. A second time, the result would depend on whether the clock has moved. */
const comparisonsIn = (steps: readonly (readonly [string, readonly Command[]])[]): number =>
  steps.flatMap(([, commands]) => commands).filter((one) => one[2] === 1700).length;

test.skipIf(missingRedis)('FakeRedis replies to random commands as Redis does', async () => {
  const { port } = await redisServer({ appendonly: 'no' });
  const real = new Redis({ port, host: '127.0.0.1' });
  const steps = fc
    .array(step, { minLength: 5, maxLength: 20 })
    .filter((all) => comparisonsIn(all) < 2);
  const inspection = KEYS.flatMap((one): Command[] => [
    ['get', one],
    ['pttl', one],
  ]);
  try {
    await fc.assert(
      fc.asyncProperty(steps, async (all) => {
        await real.flushall();
        const fake = new FakeRedis();
        for (const [style, commands] of [...all, ['chained', inspection] as const]) {
          const replyOf = (redis: Client) =>
            STYLES[style](redis, commands).then(normalised, normalised);
          expect(await replyOf(fake)).toEqual(await replyOf(real));
        }
      }),
      { numRuns: runs(300) },
    );
  } finally {
    real.disconnect();
  }
});

test.skipIf(missingRedis)('only the same bytes release a lock, as in Redis', async () => {
  const real = new Redis((await redisServer({ appendonly: 'no' })).port, '127.0.0.1');
  onTestFinished(() => real.disconnect());
  const tokens = [...BINARY, '\ufffd', 'Aé\ufffd'];
  const replies = async (redis: object) => {
    const all: unknown[] = [];
    for (const held of tokens)
      for (const given of tokens) {
        await call(redis, ['set', 'lock', held]);
        all.push(await call(redis, ['get', 'lock']));
        all.push(await call(redis, ['eval', RELEASE, 1, 'lock', given]));
      }
    return all;
  };
  expect(await replies(new FakeRedis())).toEqual(await replies(real));
});
