import { expect, test } from 'vitest';
import { invariant, type Spec, spec, vocabulary } from '../../../../checker/index.ts';
import { checkConfiguration } from '../../../../checker/search/check.ts';
import type { SearchOptions } from '../../../../checker/search/engine/result.ts';
import { run } from './fake-io.ts';

const { role, protocol, step, send, start } = vocabulary<
  { kind: 'ping' | 'pong' },
  'holder' | 'server' | 'monitor',
  'lease' | 'poll'
>();

// The bug is that the holder's lease is longer than the server's. Silencing the monitor takes fewer steps than serving it.
const holder = role<boolean>({
  initial: () => step(true, start('lease', 12)),
  timers: { lease: () => step(false) },
});
const server = role<boolean>({
  initial: () => step(true, start('lease', 10)),
  on: { ping: (me, { from }) => step(me, send(from, { kind: 'pong' })) },
  timers: { lease: () => step(false) },
});
const monitor = role<null>({
  initial: () => step(null, start('poll', 2)),
  on: { pong: () => false },
  timers: { poll: (me) => step(me, send('server', { kind: 'ping' }), start('poll', 2)) },
});
const model = protocol({
  name: 'lease',
  roles: () => ({
    holder: { count: 1, role: holder },
    server: { count: 1, role: server },
    monitor: { count: 1, role: monitor },
  }),
});

/** @param losses the number of lost messages that the violation needs */
const leaseWith = (losses: number, more = {}): Spec =>
  spec(model, {
    about: 'a holder gives up before the server does',
    synchronous: true,
    faults: { loss: 2 },
    properties: [
      invariant(
        'granted',
        ({ holder, server }, { faults }) =>
          faults.loss < losses || !holder.includes(true) || server.includes(true),
      ),
    ],
    ...more,
  });

async function check(subject: Spec, line = '') {
  const searches: SearchOptions[] = [];
  const { out, ...rest } = await run(`check lease ${line}`.trim().split(' '), [subject], {
    check(configuration, options) {
      if (options.purpose === 'fewer faults') searches.push(options);
      return checkConfiguration(configuration, options);
    },
  });
  const [, condition, options] =
    /This also happens (.*): npm run check lease -- (.*)/.exec(out) ?? [];
  const steps = Number(/fails after (\d+) steps/.exec(out)?.[1]);
  return { ...rest, out, searches, condition, options, steps };
}

test.each([
  [0, '', 'without a lost message', '--set loss=0'],
  [
    0,
    '--set loss=0,crash=1,restart=1',
    'without a crash',
    '--set loss=0 --set crash=0 --set restart=1',
  ],
  [0, '--set crash=1', 'without a crash or any other fault', '--set crash=0 --set loss=0'],
  [1, '', 'with only 1 lost message', '--set loss=1'],
  [1, '--set crash=1', 'without a crash', '--set crash=0'],
])(
  'a bug that needs %i losses, checked with "%s", also happens %s',
  async (losses, line, condition, options) => {
    const shortest = await check(leaseWith(losses), line);
    expect(shortest).toMatchObject({ code: 1, condition, options });
    expect(shortest.out).toContain('(a shortest counterexample)');
    expect((await check(leaseWith(losses), options)).steps).toBeGreaterThan(shortest.steps);
  },
);

test('a bug that needs its faults gets no such line', async () => {
  const { code, condition, searches } = await check(leaseWith(2));
  expect([code, condition]).toEqual([1, undefined]);
  expect(searches.map(({ limits }) => limits.states)).toEqual([20_000, 20_000]);
});

test('the limit on depth does not apply to the longer trace', async () => {
  const { steps } = await check(leaseWith(0));
  const { condition } = await check(leaseWith(0), `--max-depth ${steps + 1}`);
  expect(condition).toBe('without a lost message');
});

test('the command selects the property if another could end its search', async () => {
  const subject = spec(model, {
    about: 'two properties',
    synchronous: true,
    faults: { loss: 2 },
    properties: [
      invariant('granted', ({ holder, server }) => !holder.includes(true) || server.includes(true)),
      invariant('watched', ({ monitor }) => monitor.includes(null)),
    ],
  });
  const { options } = await check(subject);
  expect(options).toBe('--set loss=0 --property granted');
  expect((await check(subject, options)).out).toContain('"granted" fails');
});

const withVariant = leaseWith(1, {
  scopes: { calm: { loss: 0 }, quiet: { loss: 0, crash: 1 } },
  variants: { lossy: { set: { loss: 2 }, violates: 'granted' } },
});

test('the command has the variant and the scope', async () => {
  const { options } = await check(withVariant, '--variant lossy');
  expect(options).toBe('--variant lossy --scope calm --set loss=1');
});

test.each(['--all --update', ''])('"check %s" spends no time on it for a variant', async (line) => {
  const { code, searches } = await check(withVariant, line);
  expect([code, searches]).toEqual([0, []]);
});

test('an asynchronous scope is not searched again', async () => {
  const { code, searches } = await check(leaseWith(1), '--set synchronous=false');
  expect([code, searches]).toEqual([1, []]);
});
