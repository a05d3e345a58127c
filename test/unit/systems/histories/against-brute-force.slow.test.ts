import { expect, test } from 'vitest';
import { queue } from '../../../../checker/index.ts';
import { addCount, range } from '../../../../checker/language/collections.ts';
import { MemoisedObject } from '../../../../checker/language/linearizability/memoised-object.ts';
import type {
  AnyObject,
  Call,
  TimedCall,
} from '../../../../checker/language/linearizability/sequential-object.ts';
import { randomNumbers } from '../../../../checker/language/values/random-numbers.ts';
import { JustInTimeSearch } from '../../../../checker/systems/histories/just-in-time.ts';
import { findQueueContradiction } from '../../../../checker/systems/histories/queue-contradiction.ts';
import { clientId } from '../../../../checker/systems/histories/recorded-call.ts';
import { completedCalls } from '../../../../checker/systems/histories/timeline.ts';
import { SEED } from '../../../support/samples.ts';
import { hasOrder } from './brute-force.ts';
import { some } from './recorded-register.ts';

const SEEDS = range(0, 4000).map((index) => 4000 * (SEED - 1) + index);
const ORDERS = ['depth-first', 'breadth-first'] as const;

type Random = (limit: number) => number;

/** An object whose operations are tables. They read, overwrite, overwrite in some states, or do anything, and a few block. */
function randomObject(below: Random) {
  const states = range(0, 2 + below(4));
  const tables = range(0, 2 + below(4)).map(() => {
    const [style, written] = [below(4), below(states.length)];
    return states.map((state) => {
      const next = [state, written, below(2) ? written : state, below(states.length)][style];
      return below(12) === 0 ? undefined : ([next, style === 1 ? 0 : below(2)] as const);
    });
  });
  const object: AnyObject = {
    name: 'tables',
    initial: 0,
    apply: (state, { kind }) => tables[Number(kind)]?.[Number(state)],
  };
  return { object, nextCall: () => ({ kind: String(below(tables.length)) }) };
}

/** A sequential execution whose calls are stretched in time, so that many touch or overlap. Some responses are then lost or replaced. */
function randomHistory(
  below: Random,
  object: AnyObject,
  nextCall: (index: number) => Call,
  otherResponse: (call: Call) => unknown,
): readonly TimedCall[] {
  const [client, width] = [clientId(''), 1 + below(5)];
  let state = object.initial;
  const calls = range(0, 3 + below(8)).map((time): TimedCall => {
    const started = { client, call: nextCall(time), from: time - below(width) };
    const effect = object.apply(state, started.call, client);
    if (effect === undefined) return started;
    if (below(20) > 0) [state] = effect;
    const answer = below(8) === 0 ? otherResponse(started.call) : effect[1];
    return below(8) === 0 ? started : { ...started, to: time + below(width), answer };
  });
  return calls.sort((a, b) => a.from - b.from);
}

test('both search orders name the first impossible call, or give up at a low limit', () => {
  const seen = new Map<string, number>();
  for (const seed of SEEDS) {
    const below = randomNumbers(seed);
    const { object, nextCall } = randomObject(below);
    const calls = randomHistory(below, object, nextCall, () => below(2));
    const completed = completedCalls(calls);
    const first = completed.find(
      (_, index) => !hasOrder(calls, completed.slice(0, index + 1), object),
    );
    const expected = first ? [first] : [];
    for (const order of ORDERS)
      for (const limit of [1e6, 2 + below(8)]) {
        const search = new JustInTimeSearch(new MemoisedObject(object, { count: 1000 }), limit);
        const found = search.firstNonLinearizable(calls, order);
        addCount(seen, `${order} ${found?.length}`);
        if (found !== undefined || limit === 1e6) expect(found, `seed ${seed}`).toEqual(expected);
      }
  }
  expect(seen.size).toBe(6);
  expect(Math.min(...seen.values())).toBeGreaterThan(SEEDS.length / 10);
});

test('a search of some responses, from some states, agrees with brute force', () => {
  const verdicts = SEEDS.map((seed) => {
    const below = randomNumbers(seed);
    const { object, nextCall } = randomObject(below);
    const calls = randomHistory(below, object, nextCall, () => below(2));
    const checked = completedCalls(calls).filter(() => below(4) > 0);
    const memoised = new MemoisedObject(object, { count: 1000 });
    const states = range(0, 1 + below(2));
    const initialStates = states.map((state) => memoised.states.idOf(state));
    const search = new JustInTimeSearch(memoised, 1e6, {
      initialStates,
      checked: new Set(checked),
    });
    const relaxed = calls.map((call) => {
      const { answer: _, ...withoutResponse } = call;
      return checked.includes(call) ? call : withoutResponse;
    });
    const holds = states.some((state) => hasOrder(relaxed, checked, object, state));
    const found = search.firstNonLinearizable(calls, 'depth-first');
    expect(found?.length, `seed ${seed}`).toBe(holds ? 0 : 1);
    return holds;
  });
  expect(verdicts.filter((holds) => !holds).length).toBeGreaterThan(SEEDS.length / 20);
});

test('the rules for a queue with distinct items agree with brute force', () => {
  const object = some(queue());
  const sizes = SEEDS.map((seed) => {
    const below = randomNumbers(seed);
    const calls = randomHistory(
      below,
      object,
      (value) => (below(2) ? { kind: 'enqueue', value } : { kind: 'dequeue' }),
      ({ kind }) => (kind === 'enqueue' ? 'ok' : [null, below(5)][below(2)]),
    );
    const found = findQueueContradiction(calls);
    expect(found?.length === 0, `seed ${seed}`).toBe(
      hasOrder(calls, completedCalls(calls), object),
    );
    return found?.length;
  });
  expect([...new Set(sizes)]).toEqual(expect.arrayContaining([0, 1, 2, 3, 4]));
});
