import { is, Map, Set } from 'immutable';
import { describe, expect, test } from 'vitest';
import {
  behaviour,
  forEach,
  processes,
  type Spec,
  spec,
  stepInvariant,
  system,
  vocabulary,
} from '../../../checker/index.ts';
import { configure } from '../../../checker/language/spec/configuration.ts';
import { fastEngine } from '../../../checker/search/fast-engine/index.ts';
import { searching } from '../../oracles/reference/agreement.ts';

// In each model a late step changes `lead` and nothing else, which the property forbids. The engine represents the compared part by a proxy.

type Same = (one: unknown, other: unknown) => boolean;

function splitSet(same: Same): Spec {
  const voters = [0, 1, 2, 3, 4, 5, 6];
  const poll = system({
    name: 'poll',
    define: () =>
      behaviour(
        { votes: Set<number>(), lead: 0 },
        {
          vote: forEach(voters, ({ votes }, id) => ({ votes: votes.add(id) })),
          recount: ({ votes }) => votes.size === 6 && { lead: 1 },
        },
      ),
  });
  return spec(poll, {
    about: 'the lead changes only with a vote',
    properties: [stepInvariant('p', (a, b) => !same(a.votes, b.votes) || a.lead === b.lead)],
  });
}

function mapOfProcesses(same: Same): Spec {
  const poll = system({
    name: 'poll',
    define: () => {
      const voters = processes('voter', 3);
      return behaviour(
        { votes: Map(voters.map((id) => [id, 0])), lead: 0 },
        {
          vote: forEach(voters, ({ votes }, id) => {
            return votes.get(id, 0) < 2 && { votes: votes.set(id, votes.get(id, 0) + 1) };
          }),
          recount: ({ votes }) => votes.every((count) => count === 2) && { lead: 1 },
        },
      );
    },
  });
  return spec(poll, {
    about: 'the lead changes only with a vote',
    properties: [stepInvariant('p', (a, b) => !same(a.votes, b.votes) || a.lead === b.lead)],
  });
}

const { role, protocol, step } = vocabulary<{ readonly kind: 'never' }, 'voter' | 'clerk'>();

const clerks = protocol({
  name: 'clerks',
  roles: () => ({
    voter: {
      count: 1,
      role: role<{ votes: number }>({
        initial: () => ({ votes: 0 }),
        actions: { vote: ({ votes }) => votes < 2 && step({ votes: votes + 1 }) },
      }),
    },
    clerk: {
      count: 1,
      role: role<number>({ initial: () => 0, actions: { recount: () => step(1) } }),
    },
  }),
});

const localState = (same: Same): Spec =>
  spec(clerks, {
    about: 'the lead changes only with a vote',
    properties: [
      stepInvariant(
        'p',
        (a, b) => !same(a.voter.first(), b.voter.first()) || a.clerk.equals(b.clerk),
      ),
    ],
  });

const explore = (one: Spec) =>
  fastEngine.explore(configure(one), { ...searching('bfs'), engine: 'plain' });

describe.each([
  ['a split Set', splitSet, is],
  ['a Map keyed by processes', mapOfProcesses, is],
  [
    'a local state',
    localState,
    (a: unknown, b: unknown) => JSON.stringify(a) === JSON.stringify(b),
  ],
])('a step that leaves %s unchanged', (_, specOf, byValue) => {
  test('is a violation if the property compares values', async () => {
    expect((await explore(specOf(byValue))).decisions[0]?.kind).toBe('found');
  });

  test('makes Holds reject a property that compares with ===', async () => {
    await expect(explore(specOf((one, other) => one === other))).rejects.toThrow('===');
  });
});
