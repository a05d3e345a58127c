import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { eventLoop } from '../../../../checker/index.ts';
import { randomNumbers } from '../../../../checker/language/values/random-numbers.ts';
import { runInMacrotask } from '../../../../checker/search/limits/macrotask.ts';
import { runs, SEED } from '../../../support/samples.ts';
import {
  type Callback,
  Execution,
  type PendingTimer,
  type Program,
  randomProgram,
} from './timer-programs.ts';

const random = randomNumbers(SEED);
const programs = Array.from({ length: runs(500) }, () => randomProgram(random));

/** Every order of callbacks that the virtual loop allows. It asserts that timers of one step fire in the order of their delays. */
function exploredOrders({ main, messages }: Program): ReadonlySet<string> {
  const orders = new Set<string>();
  const prefixes: (number | Callback)[][] = [[main]];
  for (const events of prefixes) {
    const loop = eventLoop().start({ seed: '', time: () => 0, traced: undefined });
    const execution = new Execution((timer, pending) => {
      if (pending.some(({ step, delay }) => step === timer.step && delay < timer.delay))
        throw new Error(`a timer overtook a shorter one after ${execution.order}`);
    });
    // The loop continues with the first possible event, and each other one needs a new loop.
    for (const [index, event] of events.entries()) {
      if (typeof event === 'number') loop.fire(event);
      else loop.run(() => execution.step(event));
      if (index < events.length - 1) continue;
      const { timeout, immediate } = loop.next();
      const next = [...timeout, ...immediate, ...messages.filter((one) => !events.includes(one))];
      for (const other of next.slice(1)) prefixes.push([...events, other]);
      events.push(...next.slice(0, 1));
    }
    orders.add(execution.order.join(' '));
  }
  return orders;
}

/** The millisecond from which Node.js counts a timer's delay. */
const startOf = ({ handle }: PendingTimer): number => Reflect.get(handle, '_idleStart');
const dueOf = (timer: PendingTimer): number => startOf(timer) + timer.delay;

/**
 * Runs a program in Node.js, with messages that arrive at random times. Returns undefined if the machine has stalled: if time passed within a
 * step, an immediate waited for 5 ms, or Node.js fired overdue timers out of turn.
 * Only the clock of Node.js decides this, and the virtual loop has no part in it.
 */
async function realOrder({ main, messages }: Program): Promise<string | undefined> {
  let hasStalled = false;
  const execution = new Execution((timer, pending) => {
    const isSibling = (other: PendingTimer) => other.step === timer.step;
    const hasWaited = [...execution.immediates.values()].some((step) => step <= timer.step);
    hasStalled ||= hasWaited && timer.delay > 1;
    hasStalled ||= pending.some(
      (other) =>
        dueOf(other) < dueOf(timer) || (isSibling(other) && startOf(other) !== startOf(timer)),
    );
  });
  const deliver = (callback: Callback, delay: number) =>
    new Promise((resolve) => setTimeout(() => resolve(execution.step(callback)), delay));
  await deliver(main, random(200));
  await Promise.all(messages.map((message) => deliver(message, random(30))));
  do await sleep(25);
  while (execution.timers.size + execution.immediates.size > 0);
  return hasStalled ? undefined : execution.order.join(' ');
}

const RUNS = 8;

async function realOrders(program: Program): Promise<ReadonlySet<string>> {
  const orders: string[] = [];
  while (orders.length < RUNS) {
    const order = await realOrder(program);
    if (order !== undefined) orders.push(order);
  }
  return new Set(orders);
}

test('random programs explore every order of Node.js', async () => {
  const explored = await runInMacrotask(() => programs.map(exploredOrders));
  const real = await Promise.all(programs.map(realOrders));
  const missed = programs.flatMap((program, index) => {
    const orders = [...real[index]!].filter((order) => !explored[index]!.has(order));
    return orders.length > 0 ? [{ orders, program: JSON.stringify(program) }] : [];
  });
  expect(missed).toEqual([]);
  expect(real.filter(({ size }) => size > 1).length).toBeGreaterThan(programs.length / 5);
});
