// A field that resembles another is a typo only in an object that replaces the other's.

import { List, Map, Set } from 'immutable';
import { expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import {
  behaviour,
  invariant,
  observe,
  type Spec,
  spec,
  system,
  value,
  vocabulary,
} from '../../../../checker/index.ts';
import { expectVerdict } from '../expect-verdict.ts';
import { gameSpec } from './fact-with-a-similar-name.ts';

const hasTypo = async (subject: Spec) =>
  (await check(subject)).diagnostics.some(({ code }) => code === 'misspelt-field');

test('a fact replaces nothing', async () => {
  expect(await expectVerdict(gameSpec, 'HOLDS')).not.toContain('warning');
});

test('neither does an event', async () => {
  const { role, protocol, step } = vocabulary<never, 'dealer'>();
  const dealer = role({
    initial: () => ({ rounds: 0 }),
    actions: { deal: ({ rounds }) => rounds < 3 && step({ rounds: rounds + 1 }) },
  });
  const game = observe(
    protocol({ name: 'game', roles: () => ({ dealer: { count: 1, role: dealer } }) }),
    {
      initial: List<{ round: number }>(),
      note: { dealer: (_, { rounds }) => ({ round: rounds }) },
      record: (events, event) => events.push(event),
    },
  );
  expect(
    await hasTypo(
      spec(game, {
        about: 'three rounds',
        properties: [invariant('few', (_, { history }) => history.size <= 3)],
      }),
    ),
  ).toBe(false);
});

interface Entry {
  readonly rounds?: number;
  readonly round?: number;
}

/** A model with one step, which changes a part of the state. */
const changing = <Part>(part: Part, change: (part: Part) => Part): Spec =>
  spec(
    system({
      name: 'changing',
      define: () =>
        behaviour(
          { rounds: 0, part },
          { play: (state) => state.rounds < 1 && { rounds: 1, part: change(state.part) } },
        ),
    }),
    { about: 'one change', properties: [invariant('once', ({ rounds }) => rounds <= 1)] },
  );

const OLD: Entry = { rounds: 0 };
const misspell = (entry: Entry): Entry => ({ ...entry, round: 1 });

test.each<[string, boolean, Spec]>([
  ['a new member of a list', false, changing(List([OLD]), (all) => all.push({ round: 1 }))],
  ['an object in place of null', false, changing<Entry | null>(null, () => ({ round: 1 }))],
  ['a changed object', true, changing(OLD, misspell)],
  ['a changed member of an array', true, changing([OLD], (all) => all.map(misspell))],
  [
    'a changed member of a Set',
    true,
    changing(Set([value(OLD)]), (all) =>
      all.map(({ rounds = 0 }) => value<Entry>({ rounds, round: 1 })),
    ),
  ],
  [
    'one of two equal values of a Map',
    true,
    changing(
      Map<string, Entry>([
        ['a', OLD],
        ['b', OLD],
      ]),
      (all) => all.update('a', OLD, misspell),
    ),
  ],
])('%s has a typo: %s', async (_, isTypo, subject) => {
  expect(await hasTypo(subject)).toBe(isTypo);
});
