import { Map, Set } from 'immutable';
import { describe, expect, test } from 'vitest';
import {
  behaviour,
  each,
  invariant,
  type Rising,
  rising,
  spec,
  system,
  vocabulary,
} from '../../../checker/index.ts';
import { configure } from '../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../checker/search/check.ts';
import { searching } from '../../oracles/reference/agreement.ts';

type Term = Rising<'term'>;
const Term = rising('term');
const { role, protocol, step } = vocabulary<{ readonly kind: 'none' }, 'server'>();

interface Server {
  readonly term: Term;
  readonly failed: boolean;
}

/** Two servers whose terms rise without end, until one fails in a term for which `fails` holds. */
const campaigns = (fails: (term: Term) => boolean) =>
  spec(
    protocol({
      name: 'campaigns',
      roles: () => ({
        server: {
          count: 2,
          role: role<Server>({
            initial: () => ({ term: Term.first, failed: false }),
            actions: {
              campaign: ({ term, failed }) =>
                !failed && step({ term: term.next, failed: fails(term) }),
            },
          }),
        },
      }),
    }),
    {
      about: 'a server fails in a certain term',
      rising: { term: 2 },
      properties: [
        invariant(
          'nobody fails',
          each('server', ({ failed }) => !failed),
        ),
      ],
    },
  );

const known = Map<Term, string>([[Term.at(20), 'the last']]);

describe('a function that depends on an absolute number is rejected', () => {
  test.each<readonly [string, (term: Term) => boolean]>([
    ['compared with a certain one', (term) => term >= Term.at(7)],
    ['compared with one far above', (term) => term >= Term.at(5000)],
    ['equal to one far above', (term) => term === Term.at(333)],
    ['compared with a certain one far above', (term) => term > Term.at(900)],
    ['looked for', (term) => term === Term.at(50)],
    ['the one before a certain one', (term) => term.next === Term.at(33)],
    ['made a number', (term) => Number(term) === 40],
    ['subtracted from a certain one', (term) => Number(Term.at(60)) - Number(term) === 2],
    ['the remainder of a division', (term) => Number(term) % 100 === 99],
    ['printed', (term) => `${term}` === '30'],
    ['printed as JSON', (term) => JSON.stringify({ term }) === '{"term":30}'],
    ['hashed', (term) => term.hashCode() === 25],
    ['the key of a map', (term) => known.has(term)],
    ['a member of a set', (term) => Set([Term.at(70)]).has(term)],
  ])('%s', async (_, fails) => {
    const checked = checkConfiguration(configure(campaigns(fails)), searching('bfs'));
    await expect(checked).rejects.toThrow(
      'campaigns: action "campaign" of role server depends on the absolute values of the rising numbers of term',
    );
  });

  test('an exception in a certain term', async () => {
    const fragile = role<Term>({
      initial: () => Term.first,
      actions: {
        campaign: (term) => step(term.next),
        look: (term) => {
          if (term === Term.at(50)) throw new Error('too high');
          return step(term);
        },
      },
    });
    const fragileSpec = spec(
      protocol({ name: 'fragile', roles: () => ({ server: { count: 1, role: fragile } }) }),
      { about: 'a server that looks at its term', rising: { term: 2 }, properties: [] },
    );
    await expect(checkConfiguration(configure(fragileSpec), searching('bfs'))).rejects.toThrow(
      'action "look" of role server depends on the absolute values of the rising numbers of term',
    );
  });

  test('with `rising=false` it is violated', async () => {
    const settings = { rising: false, termSpread: 10 };
    const configuration = configure(
      campaigns((term) => term >= Term.at(7)),
      { set: settings },
    );
    const { properties } = await checkConfiguration(configuration, searching('bfs'));
    expect(properties[0]).toMatchObject({ status: 'violated', path: { steps: { length: 8 } } });
  });

  test.each<readonly [string, (state: { readonly term: Term }) => boolean]>([
    ['a property', ({ term }) => term !== Term.at(50)],
    ['a property that prints', ({ term }) => String(term) !== '99'],
  ])('%s of a state-machine model', async (_, holds) => {
    const clock = system({
      name: 'clock',
      define: () => behaviour({ term: Term.first }, { tick: ({ term }) => ({ term: term.next }) }),
    });
    const clockSpec = spec(clock, {
      about: 'a term that rises',
      rising: { term: 2 },
      properties: [invariant('never that one', holds)],
    });
    await expect(checkConfiguration(configure(clockSpec), searching('bfs'))).rejects.toThrow(
      'clock: property "never that one" depends on the absolute values of the rising numbers of term',
    );
  });
});

test('the difference of two numbers is allowed', async () => {
  const races = spec(
    system({
      name: 'race',
      define: () =>
        behaviour(
          { one: Term.first, other: Term.first },
          {
            one: ({ one, other }) => Number(one) - Number(other) < 2 && { one: one.next },
            other: ({ one, other }) => other < one && { other: other.next },
          },
        ),
    }),
    { about: 'one is ahead', rising: { term: 3 }, properties: [] },
  );
  expect(await checkConfiguration(configure(races), searching('bfs'))).toMatchObject({
    outcome: 'holds',
    states: 3,
  });
});
