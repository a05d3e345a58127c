import { expect, test } from 'vitest';
import { adversary, spec, vocabulary } from '../../../../checker/index.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { differencesFrom, withTuning } from '../../../oracles/fuzz/any-network/compare.ts';
import { unreducedSearch } from '../../../oracles/fuzz/any-network/unreduced.ts';

// In a random protocol, another interleaving usually makes up for a message that was wrongly dropped. These protocols have no other.

type Message = { readonly kind: 'note' | 'vote' | 'report'; readonly text: string };
type RoleName = 'one' | 'other' | 'adversary';
const { role, protocol, step, send } = vocabulary<Message, RoleName>();

/** A step, which needs no message if it receives ''. A vote or a report goes to the adversary, and any other text to both processes. */
type Edge = readonly [from: number, receives: string, to: number, ...sends: string[]];

const sendsOf = (text: string) =>
  text === 'vote' || text === 'report'
    ? [send('adversary', { kind: text, text: 'true' })]
    : [send('one', { kind: 'note', text }), send('other', { kind: 'note', text })];

function processOf(edges: readonly Edge[]) {
  const stepsAt = (at: number, text: string) =>
    edges
      .filter(([from, receives]) => from === at && receives === text)
      .map(([, , to, ...sends]) => step(to, ...sends.flatMap(sendsOf)));
  return {
    count: 1,
    role: role<number>({
      initial: () => 0,
      actions: { act: (at) => stepsAt(at, '') },
      on: { note: (at, { text }) => stepsAt(at, text) },
    }),
  };
}

/** The votes of both processes justify "elected" and a false report. Two different reports justify "conflict". */
const traitor = adversary<Message>({
  traitors: 1,
  certificates: {
    votes: {
      of: 'vote',
      quorum: 3,
      justifies: () => [
        { kind: 'note', text: 'elected' },
        { kind: 'report', text: 'false' },
      ],
    },
    reports: {
      of: 'report',
      quorum: 2,
      same: [],
      justifies: (first, second) => [
        { kind: 'note', text: first.text === second?.text ? 'accord' : 'conflict' },
      ],
    },
  },
});

// biome-ignore format: one line for each process
const CASES: readonly { name: string; one: Edge[]; other: Edge[]; views: number }[] = [
  {
    name: 'a signature waits for one that is several steps away',
    one: [[0, '', 1, 'vote', 'x'], [1, 'elected', 2]],
    other: [[0, 'x', 1], [1, '', 2, 'y'], [2, '', 3, 'vote']],
    views: 6,
  },
  {
    name: 'a signature waits for the result of another certificate',
    one: [[0, '', 1, 'vote', 'report', 'x'], [1, 'conflict', 2]],
    other: [[0, 'x', 1, 'vote']],
    views: 4,
  },
  {
    name: 'an old request gets a new reply in a late state',
    one: [[0, '', 1, 'ask'], [1, 'old', 2, 'x'], [2, 'new', 3]],
    other: [[0, 'ask', 0, 'old'], [0, 'x', 1, 'y'], [1, 'ask', 1, 'new']],
    views: 5,
  },
  {
    name: "two states each start within the product of the other's parent",
    one: [[0, '', 1, 'go', 'a'], [0, '', 1, 'go', 'b'], [1, '', 2, 'a'], [1, 'b', 3]],
    other: [[0, 'go', 1, 'b'], [0, 'a', 2]],
    views: 9,
  },
];

test.each(CASES)('nothing is lost if $name', ({ one, other, views }) => {
  const roles = () => ({ one: processOf(one), other: processOf(other), adversary: traitor });
  const model = protocol({ name: 'chain', roles });
  const configuration = configure(
    spec(model, { about: 'a chain', network: 'any', properties: [] }),
  );
  const expected = unreducedSearch(configuration, 100)!;
  expect(expected.views.size).toBe(views);
  const compare = () => differencesFrom(expected, configuration, false);
  for (const unguessed of [1, 2, 3])
    for (const idleWalks of [0, 10])
      expect(withTuning({ shallow: 0, unguessed, idleWalks }, compare)).toEqual([]);
});
