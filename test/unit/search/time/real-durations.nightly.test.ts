import { describe, expect, test } from 'vitest';
import {
  deadlockFree,
  randomTicks,
  type Spec,
  spec,
  vocabulary,
} from '../../../../checker/index.ts';
import { expectVerdict } from '../../../e2e/verdicts/expect-verdict.ts';
import { checkCommand } from '../../commands/cli/fake-io.ts';
import { aligned } from './cases/aligned-timers.ts';
import { heartbeatsSpec } from './cases/bound-stops-time.ts';
import { paymentSpec } from './cases/full-channel.ts';
import { late } from './cases/late-too-short.ts';
import { ms } from './cases/milliseconds.ts';
import { scaled } from './cases/scaled-by-order.ts';
import { cachedCopy } from './cases/scaled-pass.ts';
import { socket } from './cases/timed-combination.ts';
import { polls } from './cases/timeless-trace.ts';
import { sessions } from './cases/timer-per-peer.ts';
import { leaseSpec } from './cases/undone-later.ts';

const { role, protocol, step, send, start } = vocabulary<{ kind: 'ping' }, 'node', 'period'>();
const PING = { kind: 'ping' } as const;

const pairOf = (definition: Parameters<typeof role<number>>[0]) =>
  protocol({ name: 'pair', roles: () => ({ node: { count: 2, role: role<number>(definition) } }) });
const timed = { about: '', synchronous: true, properties: [] };

async function passOf(of: Spec, ...options: string[]): Promise<string> {
  const { code, text } = await checkCommand(of, ...options);
  expect(code, text).toBe(0);
  return text;
}

describe('latency-limited', () => {
  test('names the scope and the bound, although another scope stays below it', async () => {
    const text = await expectVerdict(heartbeatsSpec, 'UNTESTED');
    expect(text.match(/\[latency-limited.*?\./g)).toEqual([
      '[latency-limited: two regions] With a latency of 5 in the scope "two regions", the bound inFlight=4 pruned a step.',
    ]);
  });

  test('applies to a range that starts at 0, but not to a latency of 0', async () => {
    const upTo = (maxLatency: number) => ({
      scope: 'two regions',
      set: { minLatency: 0, maxLatency, inFlight: 3 },
    });
    expect(await expectVerdict(heartbeatsSpec, 'UNTESTED', upTo(5))).toContain(
      '[latency-limited: two regions]',
    );
    await expectVerdict(heartbeatsSpec, 'HOLDS', upTo(0));
  });

  test('can be accepted for its scope', async () => {
    const accept = { 'latency-limited: two regions': 'a test' };
    expect(await passOf({ ...heartbeatsSpec, accept })).not.toContain('latency-limited');
  });

  test('appears in a sweep', async () => {
    const { text } = await checkCommand(paymentSpec, '--sweep=latency=0,1,2,3');
    expect(text).toMatch(/Warning with latency=3: \S+ \[latency-limited: full-channel\]/);
  });

  describe.each(['--engine=fast', '--engine=reference'])('with %s', (engine) => {
    test.each([
      ['initial', 1, 1, true],
      ['initial', 2, 1, false],
      ['action', 1, 1, true],
      ['action', 2, 1, false],
      ['action', 1, 0, false],
    ])(
      '%s sends two messages, with capacity %i and latency %i',
      async (sender, capacity, latency, warns) => {
        const model = pairOf({
          initial: ({ self }) =>
            sender === 'initial' ? step(1, send(self, PING), send(self, PING)) : step(0),
          actions: {
            go: (at, { self }) => at === 0 && step(1, send(self, PING), send(self, PING)),
          },
          on: { ping: () => step(2) },
        });
        const { text } = await checkCommand(
          spec(model, { ...timed, network: 'fifo', capacity, latency }),
          engine,
        );
        expect(text.includes(`a full channel (capacity: ${capacity}) dropped a message`)).toBe(
          warns,
        );
      },
    );
  });
});

describe('"Not checked"', () => {
  const PHASES = 'other phases of timers';
  const periodic = (phases: readonly number[]) =>
    spec(
      pairOf({
        initial: () => phases.map((ticks) => step(0, start('period', ticks))),
        timers: { period: (at) => step(1 - at, start('period', 2)) },
      }),
      { ...timed, properties: [deadlockFree('it never stops')] },
    );

  test('lists phases and progress', async () => {
    expect(await passOf(aligned)).toContain(`; ${PHASES}; progress`);
  });

  test('lists phases only if they are fixed in a synchronous scope', async () => {
    expect(await passOf(periodic([2]))).toContain(PHASES);
    expect(await passOf(periodic([1, 2]))).not.toContain(PHASES);
    expect(await passOf(periodic([2]), '--set=synchronous=false')).not.toContain(PHASES);
  });

  test.each([late, periodic([2])])('omits progress for $name, which checks it', async (of) => {
    expect(await passOf(of)).not.toContain('progress');
  });
});

test('only a synchronous trace tells the time', async () => {
  const { text } = await checkCommand(polls);
  expect(text).toContain('2 ticks pass (time 60)');
  expect(text).toContain('a tick passes (time 61)');
  expect((await checkCommand(polls, '--set=synchronous=false')).text).not.toContain('(time');
});

describe('errors', () => {
  const SCALE =
    'divide all durations by one unit, such as 500 ms. See "From milliseconds to ticks"';

  test.each<[string, Spec, string[], string]>([
    ['a long timer', ms, [], SCALE],
    ['a long latency', aligned, ['--set=latency=400'], SCALE],
    ['a long range', aligned, ['--set=maxLatency=400'], SCALE],
    ['a timer without a handler', sessions, [], 'timers: { "session client-1": () => false }'],
    ['connections with a latency', socket, [], 'cannot be combined with connections'],
  ])('give a remedy for %s', async (_, of, options, remedy) => {
    const { code, text } = await checkCommand(of, ...options);
    expect(text).toContain(remedy);
    expect(code).toBe(2);
  });

  test('say to scale a declared range', () => {
    expect(() => randomTicks(150, 300)).toThrow(SCALE);
    const latency = { min: 1, max: 400 };
    expect(() => spec(pairOf({ initial: () => 0 }), { ...timed, latency })).toThrow(SCALE);
  });
});

describe('as the manual says', () => {
  test.each<[string, Spec, string]>([
    ['one unit for all durations', scaled, 'drain=8,deadline=10,lease=15'],
    ['half the unit', cachedCopy, 'ttl=2'],
    ['a budget of late above the timeout', late, 'late=6'],
    ['every phase of a follower', aligned, 'anyPhase=true'],
    ['room for all messages', heartbeatsSpec, 'inFlight=12'],
  ])('%s reveals a bug', async (_, of, settings) => {
    await expectVerdict(of, of === heartbeatsSpec ? 'UNTESTED' : 'HOLDS');
    expect((await checkCommand(of, `--set=${settings}`)).text).toContain('VIOLATED');
  });

  test('goal-undone misses a fault that only prevents recovery', async () => {
    expect(await passOf(leaseSpec)).not.toContain('goal-undone');
  });
});
