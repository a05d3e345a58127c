import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import {
  alwaysEventually,
  behaviour,
  each,
  eventually,
  leadsTo,
  type Rising,
  rising,
  type Spec,
  spec,
  system,
  vocabulary,
  weak,
} from '../../../../../checker/index.ts';
import { configure } from '../../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../../checker/search/check.ts';
import { Normalisation } from '../../../../../checker/search/fast-engine/reduction/rising/normalisation.ts';
import { withFoldedSearch } from '../../../../../checker/search/state-search/folded-search.ts';
import { outcomeOf } from '../../../../../checker/search/verdict.ts';

// No model here depends on absolute numbers, so a second search with further offsets would only take time.
beforeAll(() => void vi.spyOn(Normalisation.prototype, 'untested', 'get').mockReturnValue(0));
afterAll(() => void vi.restoreAllMocks());

type Time = Rising<'time'>;
const [Time, Offset] = [rising('time'), rising('offset')];
const HOUR = 3_600_000;

/** Leaves out the audit of the first search, which would take most of the time. */
async function search(subject: Spec) {
  const configuration = configure(subject);
  const options = { strategy: 'bfs', seed: 1, limits: {} } as const;
  const first = await checkConfiguration(configuration, { ...options, purpose: 'engine test' });
  const result = await withFoldedSearch(configuration, first, options);
  return { ...result, outcome: outcomeOf(result) };
}

const DEPENDS = {
  outcome: 'inconclusive',
  foldingFailure: expect.stringContaining('depends on how far an old'),
};

const age = (now: Rising, then: Rising) => Number(now) - Number(then);

const count = (time: Time, steps: number): Time =>
  steps === 0 ? time : count(time.next, steps - 1);

function catchUp(time: Time, now: Time): Time {
  let reached = time;
  while (reached < now) reached = reached.next;
  return reached;
}

type Job = { at: 'new' | 'queued' | 'running' | 'done' | 'lost'; queued: Time; started: Time };
type JobCondition = (queued: Time, started: Time, now: Time) => boolean;
const { role, protocol, step } = vocabulary<never, 'job', never, Time>();
const NO_TIMES = { queued: Time.none, started: Time.none };

function jobs(isLost: JobCondition) {
  const job = role<Job>({
    clock: Time,
    initial: () => ({ at: 'new', ...NO_TIMES }),
    actions: {
      enqueue: (me, { now }) => me.at === 'new' && step({ ...me, at: 'queued', queued: now }),
      begin: (me, { now }) => me.at === 'queued' && step({ ...me, at: 'running', started: now }),
      finish: ({ at, queued, started }, { now }) =>
        at === 'running' &&
        step({ at: isLost(queued, started, now) ? 'lost' : 'done', ...NO_TIMES }),
    },
  });
  return spec(protocol({ name: 'jobs', roles: () => ({ job: { count: 1, role: job } }) }), {
    about: 'a job gets done',
    rising: { time: 3 },
    properties: [
      eventually(
        'the job is done',
        each('job', ({ at }) => at === 'done'),
        { fairness: weak('enqueue', 'begin', 'finish') },
      ),
    ],
  });
}

describe('a job of a protocol, which is abandoned for good under a condition on its three times', () => {
  test.each<readonly [string, JobCondition]>([
    ['an hour and a minute', (_, started, now) => now > started.plus(HOUR).plus(60_000)],
    ['two thresholds', (a, b, now) => b > a.plus(5000) && now > b.plus(5000)],
    ['a sum of short distances', (_, started, now) => now === started.plus(8).plus(8)],
    ['a count of 300', (_, started, now) => now === count(started, 300)],
    ['two windows', (a, b, now) => b === a.plus(20) && now === b.plus(15).plus(15)],
    ['a threshold and a window', (a, b, now) => b > a.plus(HOUR) && now === b.plus(7)],
    [
      'a window that only a narrower gap reveals',
      (_, b, now) => now < b.plus(HOUR) && now === b.plus(250).plus(250),
    ],
    [
      'a margin on both sides of a comparison',
      (_, b, now) => now.plus(10_000) >= b.plus(60_000) && now.plus(5000) < b.plus(60_000),
    ],
    ['two ages', (a, b, now) => now === b.plus(20) && now === a.plus(50)],
    ['two subtractions', (a, b, now) => age(b, a) > 20 && age(now, b) === 50],
    ['a subtraction of a day in nanoseconds', (_, started, now) => age(now, started) > 8.64e13],
    ['a subtraction with a window', (_, started, now) => age(now, started) === 100],
  ])('does not pass with %s', async (_, isLost) => {
    expect((await search(jobs(isLost))).outcome).toBe('inconclusive');
  });

  test.each<readonly [string, JobCondition]>([
    ['no condition', () => false],
    ['a start that lies an hour in the future', (_, started, now) => started > now.plus(HOUR)],
  ])('passes with %s', async (_, isLost) => {
    expect(await search(jobs(isLost))).toMatchObject({ outcome: 'holds', folded: ['time'] });
  });

  test.each<readonly [string, JobCondition]>([
    [
      'the model advances a number by 1099511627777, which is above 2⁴⁰',
      (_, started, now) => now > started.plus(2 ** 40).next,
    ],
    [
      'the model advances numbers by more than 400 distances',
      (_, started, now) => catchUp(started, now) !== now,
    ],
    [
      'its distances and folded gaps need more than 4096 tests of each call',
      (_, started, now) => started > count(now, 70),
    ],
  ])('is undecided because %s', async (foldingFailure, isLost) => {
    expect(await search(jobs(isLost))).toMatchObject({ outcome: 'inconclusive', foldingFailure });
  });
});

describe('a replica in a state machine, which may lag in time and in writes', () => {
  const initial = {
    now: Time.first,
    heard: Time.first,
    head: Offset.first,
    copied: Offset.first,
    load: 0,
    isEvicted: false,
  };
  type Condition = (state: typeof initial) => boolean;

  const replica = (isEvicted: Condition, loads: number) =>
    system({
      name: 'replica',
      define: () =>
        behaviour(initial, {
          tick: ({ now }) => ({ now: now.next }),
          write: ({ head }) => ({ head: head.next }),
          copy: ({ now, head }) => ({ heard: now, copied: head }),
          work: ({ load }) => ({ load: (load + 1) % loads }),
          evict: (state) => isEvicted(state) && { isEvicted: true },
        }),
    });

  const settings = { about: 'a replica stays a member', rising: { time: 2, offset: 2 } };
  const fairness = weak('work');

  const staying = (isEvicted: Condition, loads = 2, spread = 2) =>
    spec(replica(isEvicted, loads), {
      ...settings,
      rising: { time: spread, offset: spread },
      properties: [
        alwaysEventually('it rests', ({ isEvicted, load }) => !isEvicted && load === 0, {
          fairness,
        }),
      ],
    });

  test.each<readonly [string, Condition]>([
    ['thresholds', (s) => s.head > s.copied.plus(10_000) && s.now > s.heard.plus(30_000)],
    ['windows', (s) => s.head === s.copied.plus(10_000) && s.now === s.heard.plus(30_000)],
  ])('does not pass with %s in both families', async (_, isEvicted) => {
    expect(await search(staying(isEvicted))).toMatchObject(DEPENDS);
  });

  test('does not pass with a window that matters only for a value that other widths do not read', async () => {
    const isEvicted: Condition = (s) => age(s.now, s.heard) === 100 && s.load === 9;
    expect(await search(staying(isEvicted, 10))).toMatchObject(DEPENDS);
  });

  test('does not pass with a window that matters only for the late inputs of a large search', async () => {
    const isEvicted: Condition = ({ load, now, heard }) => age(now, heard) === 100 && load > 600;
    expect(await search(staying(isEvicted, 1000, 1))).toMatchObject(DEPENDS);
  });

  test.each<readonly [string, Condition]>([
    ['plus', ({ now, heard }) => now === heard.plus(8).plus(8)],
    ['a subtraction', ({ now, heard }) => age(now, heard) >= 15 && age(now, heard) < 20],
  ])('does not pass if the trigger of leadsTo has a window with %s', async (_, isStale) => {
    const subject = spec(
      replica(() => false, 1),
      {
        ...settings,
        properties: [leadsTo('it is evicted', isStale, ({ isEvicted }) => isEvicted, { fairness })],
      },
    );
    expect(await search(subject)).toMatchObject(DEPENDS);
  });
});

describe('a follower that copies entry by entry, and stops answering after five in a row', () => {
  const follower = system({
    name: 'follower',
    define: () =>
      behaviour(
        { head: Offset.first, copied: Offset.first, burst: 0, isReading: false, answers: 0 },
        {
          append: ({ head, burst }) => ({ head: head.next, burst: burst === 5 ? 5 : 0 }),
          copy: ({ head, copied, burst, isReading, answers }) =>
            !isReading &&
            answers > 0 &&
            burst < 5 &&
            copied < head && { copied: copied.next, burst: burst + 1 },
          read: () => ({ isReading: true }),
          answer: ({ burst, isReading }) =>
            isReading && burst < 5 && { isReading: false, answers: 1 },
        },
      ),
  });
  const fairness = weak('read', 'answer');
  const subject = spec(follower, {
    about: 'a follower answers reads',
    rising: { offset: 3 },
    properties: [
      leadsTo(
        'a read is answered',
        ({ isReading }) => isReading,
        ({ isReading }) => !isReading,
        { fairness },
      ),
      eventually('the first read is answered', ({ answers }) => answers > 0, { fairness }),
    ],
  });

  test('gets no pass of leadsTo from a search that still prunes, but one of a goal that comes first', async () => {
    expect(await search(subject)).toMatchObject({
      properties: [{ status: 'undecided' }, { status: 'holds' }],
      foldingFailure: 'a bound (offsetSpread) still prunes steps',
    });
  });
});
