import { expect, test } from 'vitest';
import { randomNumbers } from '../../../../../checker/language/values/random-numbers.ts';
import { ChainScheduler } from '../../../../../checker/search/fast-engine/guided/chain-scheduler.ts';
import { SlowLinks } from '../../../../../checker/search/fast-engine/guided/slow-links.ts';
import { StepLabels } from '../../../../../checker/search/fast-engine/steps/step-labels.ts';
import type { Transition } from '../../../../../checker/search/semantics/transition.ts';

const ASK: Transition = { kind: 'act', process: 'a', action: 'ask' };
const TIMEOUT: Transition = { kind: 'timer', process: 'b', timer: 'lease' };
const CRASH: Transition = { kind: 'crash', process: 'c' };
const to = (process: string): Transition => ({
  kind: 'deliver',
  process,
  from: 'a',
  message: { kind: 'ask' },
});
const [TO_B, TO_C] = [to('b'), to('c')];

/** Each has a role of its own, so no link between them is slow. */
const PROCESSES = ['a', 'b', 'c'].map((id) => ({ id, role: id }));

/** A scheduler that has taken one step. Each turn has new labels, as it does when local states change. */
function after(first: Transition, seed: number) {
  const labels = new StepLabels();
  const random = randomNumbers(seed);
  const scheduler = new ChainScheduler(labels, new SlowLinks(PROCESSES, random), random);
  const offer = (...steps: readonly Transition[]) =>
    scheduler.offer(steps.map((step) => labels.add(step.kind, () => step)));
  scheduler.beginWalk();
  offer(first);
  scheduler.take(0);
  return { scheduler, offer };
}

/** The indices of the steps that can come next, over many seeds. */
function choicesAfter(first: Transition, ...enabled: readonly Transition[]) {
  const choices = Array.from({ length: 100 }, (_, seed) => {
    const { scheduler, offer } = after(first, seed);
    offer(...enabled);
    return scheduler.next();
  });
  return [...new Set(choices)].sort();
}

test('the messages of a broadcast arrive in any order, before another chain begins', () => {
  expect(choicesAfter(ASK, ASK, TIMEOUT, { kind: 'tick' }, CRASH, TO_B, TO_C)).toEqual([4, 5]);
});

test('an action that stays enabled begins a new chain, and so does a restart', () => {
  expect(choicesAfter(ASK, ASK, TIMEOUT)).toEqual([0, 1]);
  expect(choicesAfter(CRASH, ASK, { kind: 'restart', process: 'c' })).toEqual([0, 1]);
});

test('in a state-machine model, the same process continues', () => {
  const by = (member: number, action: string): Transition => ({ kind: 'action', action, member });
  expect(choicesAfter(by(1, 'read'), by(2, 'read'), by(1, 'write'))).toEqual([1]);
});

test('a preempted message waits while the rest of its broadcast arrives, but not forever', () => {
  const waits = Array.from({ length: 21 }, (_, seed) => {
    const { scheduler, offer } = after(ASK, seed);
    offer(TO_B, TO_C, CRASH);
    scheduler.preempt(0);
    expect([scheduler.next(), scheduler.randomFault()]).toEqual([1, 2]);
    let overtaken = 0;
    for (; scheduler.next() === 1 && overtaken < 10_000; overtaken++) {
      scheduler.take(1);
      offer(TO_B, ASK);
    }
    return overtaken;
  }).sort((a, b) => a - b);
  expect(waits[10]).toBeGreaterThan(8);
  expect(waits[20]).toBeLessThan(10_000);
});
