/** Histories that take too long or too much memory without the reductions of the search. Low limits on states stand in for a timer. */

import { expect, test } from 'vitest';
import { casRegister, counter, queue, register } from '../../../../checker/index.ts';
import { range } from '../../../../checker/language/collections.ts';
import type { AnyObject } from '../../../../checker/language/linearizability/sequential-object.ts';
import { checkHistoryFile } from '../../../../checker/systems/histories/check-file.ts';
import { checkHistory } from '../../../../checker/systems/histories/check-history.ts';
import {
  additions,
  deliveries,
  registers,
  simulate,
  toJsonLines,
  withRepeatedResponse,
} from '../../../support/simulated-histories.ts';
import { some } from './recorded-register.ts';

const check = (lines: readonly object[], object: unknown, states: number) =>
  checkHistoryFile('history', toJsonLines(lines), { object: some(object) }, { limits: { states } });

/** A copy of a built-in specification, about which Holds knows nothing. It counts its calls. */
function ownCopy(original: unknown) {
  const counts = { calls: 0 };
  const apply: AnyObject['apply'] = (state, call, client) => {
    counts.calls++;
    return some(original).apply(state, call, client);
  };
  return { object: { ...some(original), apply }, counts };
}

test('the work for twenty clients on one register grows linearly', () => {
  const [short = 0, long = 0] = [300, 3000].map((calls) => {
    const { object, counts } = ownCopy(casRegister(null));
    expect(check(simulate(registers(), { clients: 20, calls }), object, 16_000).outcome).toBe(
      'holds',
    );
    return counts.calls;
  });
  expect(long).toBeLessThan(15 * short);
});

test.each([
  ['a counter', additions(), counter(), 0],
  ['a queue that keeps growing', deliveries({ enqueues: 60 }), queue(), 2],
])('twenty clients on %s are decided', (_, workload, object, timeouts) => {
  const lines = simulate(workload, { clients: 20, calls: 1000, timeouts });
  expect(check(lines, object, 16_000).outcome).toBe('holds');
});

test.each([
  ['a stale read among 16 clients', registers(), casRegister(null), 16, 0],
  ['a stale read after timeouts', registers(), casRegister(null), 5, 5],
  ['a duplicate delivery', deliveries({ enqueues: 60 }), queue(), 3, 0],
])('%s is shown by two responses', (_, workload, object, clients, timeouts) => {
  const lines = withRepeatedResponse(simulate(workload, { clients, calls: 1000, timeouts }));
  expect(check(lines, object, 100_000).contradiction).toHaveLength(2);
});

/** Calls of a queue: `+1 0 5` enqueues 1 from time 0 to 5, and `-1 0 5` dequeues it. `-0` finds the queue empty. */
const queueCalls = (text: string) =>
  text.split(', ').map((row, index) => {
    const [value = 0, from = 0, to = 0] = row.slice(1).split(' ').map(Number);
    const times = { client: `c${index}`, from, to };
    return row.startsWith('+')
      ? { ...times, call: { kind: 'enqueue', value }, answer: 'ok' }
      : { ...times, call: { kind: 'dequeue' }, answer: value || null };
  });

test('shrinking a duplicate delivery does not let a queue grow', () => {
  const history = queueCalls(
    '-1 0 5, +1 1 2, +2 3 14, +3 4 6, +4 7 11, +5 8 9, -3 10 12, -2 13 16, -7 15 30, +6 17 21, -5 18 19, -4 20 23, -8 22 29, +7 24 25, -6 26 27, +8 28 31, -0 32 38, +9 33 35, -1 34 36, +10 37 39',
  );
  const { object, counts } = ownCopy(queue());
  expect(checkHistory(history, object).outcome).toBe('violated');
  expect(counts.calls).toBeLessThan(50_000);
  expect(checkHistory(history, some(queue())).contradiction).toEqual([history[0], history[18]]);
});

test('an item that a queue has lost is named', () => {
  expect(
    checkHistory(queueCalls('+1 0 1, +2 2 3, -2 4 5'), some(queue())).text,
  ).toMatchInlineSnapshot(`
    "not linearizable, because no ordering of the 3 operations produces these 3 responses:
      0–1  c0  enqueue 1
      2–3  c1  enqueue 2
      4–5  c2  dequeue: 2
      No dequeue returned 1."
  `);
});

test('a queue that starts with items, or gets equal ones, is searched', () => {
  const filled = { ...queue(), initial: queue().initial.push(1) };
  expect(checkHistory(queueCalls('-1 0 1'), some(filled)).outcome).toBe('holds');
  const twice = queueCalls('+1 0 1, +1 2 3, -1 4 5, -1 6 7');
  expect(checkHistory(twice, some(queue())).outcome).toBe('holds');
});

test('a key that is hard to decide does not delay a violation on another', () => {
  const { object, counts } = ownCopy(queue());
  const hard = simulate(deliveries({ enqueues: 60 }), { clients: 5, calls: 200 });
  const lines = [
    ...hard.map((line) => ({ ...line, key: 'hard' })),
    { process: 0, type: 'invoke', f: 'dequeue', key: 'wrong' },
    { process: 0, type: 'ok', f: 'dequeue', key: 'wrong', value: 1 },
  ];
  expect(check(lines, object, 1_000_000).outcome).toBe('violated');
  expect(counts.calls).toBeLessThan(100_000);
});

test('large states reach the limit sooner', () => {
  const { object, counts } = ownCopy(queue());
  const padded = simulate(deliveries({ enqueues: 60 }), { clients: 5, calls: 100 }).map((line) =>
    line.value ? { ...line, value: String(line.value).padEnd(1000) } : line,
  );
  expect(check(padded, object, 50_000).outcome).toBe('inconclusive');
  expect(counts.calls).toBeLessThan(50_000);
});

test('a contradiction that cannot be shortened shows only its end', () => {
  const adds = range(0, 100).map((index) => ({ call: { kind: 'add', amount: 1 }, index }));
  const history = [...adds, { call: { kind: 'read' }, index: 100 }].map(({ call, index }) => ({
    ...{ client: 'ann', call, from: 2 * index, to: 2 * index + 1, answer: 0 },
  }));
  const bounded: AnyObject = {
    ...some(register(0)),
    apply: (sum, { kind }) => (kind === 'add' ? [Number(sum) + 1, 0] : [sum, Number(sum === 100)]),
  };
  const { text, contradiction } = checkHistory(history, bounded);
  expect(contradiction).toHaveLength(101);
  expect(text).toContain('produces these 20 responses after 81 earlier ones:');
  expect(text.split('\n')).toHaveLength(21);
});
