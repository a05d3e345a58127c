import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { runsToDrive } from '../../../../checker/commands/library/vitest.ts';
import type { ProcessId } from '../../../../checker/index.ts';
import { circuitBreaker } from '../../../../models/circuit-breaker.ts';
import { circuitBreakerSpec } from '../../../../specs/circuit-breaker.ts';
import { Breaker, FAULTS, type Fault } from './faulty-breakers.ts';

const TICK = 1000;

const runs = await runsToDrive(circuitBreaker, circuitBreakerSpec);

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** Connects a new circuit breaker to the model. */
function driverOf(fault?: Fault): Parameters<(typeof runs)[number]['drive']>[0] {
  const replies = new Map<ProcessId, () => void>();
  const requests: ProcessId[] = [];
  const call = (client: ProcessId) => {
    requests.push(client);
    return new Promise<void>((reply) => replies.set(client, reply));
  };
  const breaker = new Breaker(call, TICK, fault);
  return {
    roles: {
      breaker: {
        on: {
          call: ({ from }) => breaker.fire(from),
          reply: ({ client }) => replies.get(client)!(),
        },
      },
    },
    tick: () => vi.advanceTimersByTimeAsync(TICK),
    compare(state, sent) {
      expect(breaker.at).toBe(state.breaker.first()?.at);
      expect(requests.splice(0)).toEqual(
        sent.flatMap(({ message }) => (message.kind === 'request' ? message.client : [])),
      );
    },
  };
}

const driven = (run: (typeof runs)[number], fault?: Fault) => run.drive(driverOf(fault));

test.each(runs)('a correct circuit breaker: $name', (run) => driven(run));

/** The mistakes that runs show. One run after the other, since they share the clock. */
async function foundBy(all: typeof runs, faults: readonly Fault[]): Promise<readonly Fault[]> {
  const found = new Set<Fault>();
  for (const fault of faults)
    for (const run of all) await driven(run, fault).catch(() => found.add(fault));
  return [...found];
}

test('the covering executions find the bugs of circuit breakers', async () => {
  const hidden = 'counts failures that are over';
  expect(await foundBy(runs, FAULTS)).toEqual(FAULTS.filter((fault) => fault !== hidden));
  // It only shows after a failure, a success and another failure, without a second call at the same time.
  const closer = await runsToDrive(circuitBreaker, circuitBreakerSpec, {
    set: { clients: 1 },
    cover: { breaker: ({ failures }) => failures },
    pairs: true,
  });
  expect(await foundBy(closer, [hidden])).toEqual([hidden]);
});

test('a counterexample distinguishes a circuit breaker with its bug from one without', async () => {
  const file = 'counterexamples/circuit-breaker/half-open-lets-all-through.json';
  const [run] = await runsToDrive(circuitBreaker, circuitBreakerSpec, { file });
  expect(await run!.follow(driverOf('lets all calls through while it is half open'))).toBe(
    undefined,
  );
  expect(await run!.follow(driverOf())).toBe(23);
});
