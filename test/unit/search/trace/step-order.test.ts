import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readableOrder } from '../../../../checker/search/trace/annotations/step-order.ts';
import type { Trace, TraceStep } from '../../../../checker/search/trace/trace.ts';

const act = (process: string, sentAt?: number): TraceStep => ({
  transition: { kind: 'act', process, action: 'go' },
  changed: {},
  sent: [],
  ...(sentAt !== undefined && { sentAt }),
});
const tick: TraceStep = { transition: { kind: 'tick' }, changed: {}, sent: [] };

test('a message is received soon after it was sent', () => {
  // b receives what a sent first, d what c sent.
  const steps = [act('a'), act('c'), act('b', 1), act('d', 2), act('e')];
  expect(readableOrder(steps)).toEqual([0, 2, 1, 3, 4]);
});

test('consecutive steps are of the same process if possible', () => {
  const steps = [act('a'), act('b'), act('a'), act('b'), act('c')];
  expect(readableOrder(steps)).toEqual([0, 2, 1, 3, 4]);
});

test('a tick and the last step keep their positions', () => {
  const steps = [act('a'), act('b'), tick, act('a', 1), act('b', 2), act('a')];
  const order = readableOrder(steps);
  expect([order[2], order[5]]).toEqual([2, 5]);
  expect(order.slice(0, 2).toSorted()).toEqual([0, 1]);
});

/** The waiting time of all messages together, in steps. */
const waiting = (steps: readonly TraceStep[], order: readonly number[]): number =>
  steps.reduce(
    (sum, { sentAt = 0 }, at) =>
      sentAt === 0 ? sum : sum + order.indexOf(at) - order.indexOf(sentAt - 1),
    0,
  );

test('counterexamples keep all their steps, and each message comes after it was sent', () => {
  const files = readdirSync('counterexamples', { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.json') && file !== 'results.json')
    .map((file) => readFileSync(join('counterexamples', file), 'utf8'));
  expect(files.length).toBeGreaterThan(50);
  for (const file of files) {
    const { steps }: Trace = JSON.parse(file);
    const order = readableOrder(steps);
    const inTime = steps.map((_, at) => at);
    expect(order.toSorted((a, b) => a - b)).toEqual(inTime);
    for (const [at, { sentAt = 0 }] of steps.entries())
      if (sentAt > 0) expect(order.indexOf(at)).toBeGreaterThan(order.indexOf(sentAt - 1));
    const switches = steps.length;
    expect(waiting(steps, order)).toBeLessThanOrEqual(waiting(steps, inTime) + switches);
  }
});
