import { describe, expect, test } from 'vitest';
import type { Spec } from '../../../../checker/index.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../checker/search/check.ts';
import { expectAgreementOf, searching } from '../../../oracles/reference/agreement.ts';
import {
  alarmSpec,
  driftSpec,
  fullSpec,
  lateSpec,
  liarSpec,
  oneWaySpec,
  pauseSpec,
  symmetricSpec,
} from './tiny.ts';

/** The result of a search, which must agree with the reference engine. */
async function found(spec: Spec, settings = {}) {
  const configuration = configure(spec, { set: settings });
  await expectAgreementOf(configuration);
  const { states, transitions, actions } = await checkConfiguration(
    configuration,
    searching('bfs'),
  );
  const taken = Object.fromEntries(actions.map(({ name, taken }) => [name, taken]));
  return { states, transitions, taken };
}

describe('a partition holds a message back until it heals', () => {
  test('between two groups: idle, sent and received, each before, during and after the partition', async () => {
    expect(await found(symmetricSpec)).toEqual({
      states: 9,
      transitions: 11,
      taken: { go: 3, 'receive a': 2, partition: 3, heal: 3 },
    });
  });

  test('one way: one of the two directions has no effect', async () => {
    expect(await found(oneWaySpec)).toEqual({
      states: 12,
      transitions: 19,
      taken: { go: 4, 'receive a': 3, partition: 6, heal: 6 },
    });
  });
});

test('a paused process receives nothing, and keeps its state', async () => {
  expect(await found(pauseSpec)).toEqual({
    states: 9,
    transitions: 11,
    taken: { go: 3, 'receive a': 2, pause: 3, resume: 3 },
  });
});

describe('time', () => {
  test('passes at any time if asynchronous', async () => {
    expect(await found(lateSpec, { alarm: true, synchronous: false })).toEqual({
      states: 9,
      transitions: 12,
      taken: { go: 3, 'timer alarm': 3, 'receive a': 3, tick: 3 },
    });
  });

  test('does not pass while a message is in flight if synchronous', async () => {
    expect(await found(lateSpec, { alarm: true })).toEqual({
      states: 9,
      transitions: 11,
      taken: { go: 3, 'timer alarm': 3, 'receive a': 3, tick: 2 },
    });
  });

  test('passes in spite of a message as a timing failure: sent and received, each before and after the alarm', async () => {
    expect(await found(lateSpec, { alarm: true, late: 1 })).toEqual({
      states: 9 + 4,
      transitions: 11 + 1 + 2 + 2,
      taken: { go: 3, 'timer alarm': 5, 'receive a': 5, tick: 2, late: 1 },
    });
  });

  test('does not wait for a message that a partition holds back', async () => {
    // Idle, sent and received; times the alarm set, due and over; times the partition before, present and healed. A tick during the
    // partition drops the message, with the alarm due and over, times the partition present and healed.
    expect(await found(lateSpec, { alarm: true, partition: 1 })).toEqual({
      states: 27 + 4,
      transitions: 49 + 4,
      taken: {
        ...{ go: 9, 'timer alarm': 9 + 2, 'receive a': 6, partition: 9, heal: 9 + 2 },
        // A tick is possible in the nine states with the alarm set, except when the message is sent and the link is open.
        tick: 7,
      },
    });
  });

  test('does not wait for a message to a process that is paused', async () => {
    // As above, but the message waits.
    expect(await found(lateSpec, { alarm: true, pause: 1 })).toEqual({
      states: 27,
      transitions: 49,
      taken: { go: 9, 'timer alarm': 9, 'receive a': 6, pause: 9, resume: 9, tick: 7 },
    });
  });
});

describe('a clock', () => {
  test('counts down to its timeout', async () => {
    expect(await found(alarmSpec)).toEqual({
      states: 4,
      transitions: 3,
      taken: { 'timer alarm': 1, tick: 2 },
    });
  });

  test('jumps by one tick or two, but not beyond its alarm', async () => {
    expect(await found(alarmSpec, { jump: 1 })).toEqual({
      states: 7,
      transitions: 8,
      taken: { 'timer alarm': 2, tick: 3, jump: 3 },
    });
  });

  test('gains a tick and loses a tick, but never deviates by more than one', async () => {
    expect(await found(driftSpec)).toEqual({
      states: 9,
      transitions: 18,
      taken: { 'timer alarm': 3, tick: 3, drift: 12 },
    });
  });
});

test('a full channel accepts no duplicate', async () => {
  expect(await found(fullSpec)).toEqual({
    states: 3,
    transitions: 2,
    taken: { go: 1, 'receive a': 1, duplication: 0 },
  });
});

test('a Byzantine process can repeat a lie when the one before is received', async () => {
  expect(await found(liarSpec)).toEqual({
    states: 5,
    transitions: 5,
    taken: { 'receive a': 2, byzantine: 1, lie: 2 },
  });
});
