import { expect, test } from 'vitest';
import {
  deadlockFree,
  eachPair,
  invariant,
  type Rising,
  rising,
  type Spec,
  type SubjectOf,
  spec,
  vocabulary,
} from '../../../../checker/index.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../checker/search/check.ts';
import { expectAgreementOf, searching } from '../../../oracles/reference/agreement.ts';

type Time = Rising<'time'>;
const Time = rising('time');

const { role, protocol, step } = vocabulary<never, 'reader', never, Time>();

/** Processes that may read their clocks once. */
const reading = (hasClock: boolean) =>
  protocol({
    name: 'reading',
    roles: () => ({
      reader: {
        count: 2,
        role: role<Time>({
          initial: () => Time.none,
          actions: { read: (at, { now }) => at === Time.none && step(now) },
          ...(hasClock && { clock: Time }),
        }),
      },
    }),
  });

const readingSpec = (definition: object, hasClock = true): Spec =>
  spec(reading(hasClock), {
    about: 'two clocks',
    properties: [],
    without: ['read'],
    rising: { time: 2 },
    ...definition,
  });

test.each([
  // From 0 to 2, both at once.
  [{}, 3],
  // Each from 0 to 2, in any order.
  [{ drift: 1 }, 9],
  // Each from 0 to 3, but not 0 and 3.
  [{ drift: 1, rising: { time: 3 } }, 14],
])('with %o, clocks show each pair of times within the drift', async (definition, states) => {
  const configuration = configure(readingSpec(definition), { set: { rising: false } });
  await expectAgreementOf(configuration);
  expect((await checkConfiguration(configuration, searching('bfs'))).states).toBe(states);
});

test('states that differ only in the time are merged', async () => {
  const { states } = await checkConfiguration(
    configure(readingSpec({ drift: 1 })),
    searching('bfs'),
  );
  // The second clock is from 2 behind to 2 ahead.
  expect(states).toBe(5);
});

test.each([
  [{ rising: {} }, 'Bound how far apart the times in one state may be: rising: { time: 4 }.'],
  [{ synchronous: true }, 'clock ticks do not wait for messages'],
  [{ properties: [deadlockFree('it goes on')] }, '"it goes on" would hold vacuously'],
])('with a clock, %o is rejected', (definition, said) => {
  expect(() => configure(readingSpec(definition))).toThrow(said);
});

test('properties read clocks', async () => {
  const read = (name: string, isSo: (at: Time, own: Rising, other: Rising) => boolean) =>
    invariant<SubjectOf<ReturnType<typeof reading>>>(
      name,
      eachPair('reader', (at, _, { first, second, world }) =>
        isSo(at, world.now(first) ?? Time.none, world.now(second) ?? Time.none),
      ),
    );
  const properties = [
    read('no own time is ahead of the own clock', (at, own) => at <= own),
    read('nor of that of the other', (at, _, other) => at <= other),
  ];
  const statuses = async (definition: object) => {
    const one = readingSpec({ without: [], properties, ...definition });
    await expectAgreementOf(configure(one, { set: { rising: false } }));
    const result = await checkConfiguration(configure(one), searching('bfs', { keepGoing: true }));
    return result.properties.map(({ status }) => status);
  };
  expect(await statuses({})).toEqual(['holds', 'holds']);
  expect(await statuses({ drift: 1 })).toEqual(['holds', 'violated']);
});

test('a process without a clock cannot read it', async () => {
  const blind = configure(readingSpec({ without: [] }, false));
  await expect(checkConfiguration(blind, searching('bfs'))).rejects.toThrow(
    '`now` was read, but no clock is available',
  );
});
