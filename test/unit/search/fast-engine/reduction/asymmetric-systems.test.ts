import { Map } from 'immutable';
import { describe, expect, test } from 'vitest';
import {
  behaviour,
  forEach,
  processes,
  type Spec,
  spec,
  system,
} from '../../../../../checker/index.ts';
import type { ProcessId } from '../../../../../checker/language/values/process-id.ts';
import { searchSpec } from '../../search-spec.ts';
import { errorOf, firstLine } from './asymmetry.ts';

describe('a state-machine model that treats symmetric ids differently is reported by name', () => {
  interface Votes {
    readonly of: Map<ProcessId, number>;
    readonly winner: ProcessId | null;
  }
  const ids = processes('voter', 3);
  const start: Votes = { of: Map(ids.map((id) => [id, 0])), winner: null };
  const votes = (
    initial: Votes,
    members: readonly ProcessId[],
    vote: (state: Votes, id: ProcessId) => false | Partial<Votes>,
  ): Spec =>
    spec(
      system({
        name: 'votes',
        define: () =>
          behaviour<Votes>(initial, { vote: forEach(members, vote) }, { symmetric: [ids] }),
      }),
      { about: 'voters vote', properties: [] },
    );
  const fair = (state: Votes, id: ProcessId) =>
    state.of.get(id) === 0 && { of: state.of.set(id, 1) };

  test('but not one that treats them equally', async () => {
    expect(await errorOf(votes(start, ids, fair))).toBe('nothing');
  });

  test('an action that reads a fixed id', async () => {
    expect(
      await errorOf(
        votes(start, ids, (state, id) => state.of.get(ids[0] ?? id) === 0 && fair(state, id)),
      ),
    ).toMatchInlineSnapshot(`
      "votes: action "vote" treats voter-1 specially, which breaks the declared symmetry.
        input: {of {voter-1: 0, voter-2: 0, voter-3: 1}, winner none}
        result: {of {voter-1: 1, voter-2: 0, voter-3: 1}, winner none}
        renamed (voter-1 is now voter-2, voter-2 is now voter-3, voter-3 is now voter-1): {of {voter-1: 1, voter-2: 0, voter-3: 0}, winner none}
        result: nothing
      The second result must equal the first with the ids renamed. Look for code that compares an id with a constant, picks the first id of a list, sorts ids, or puts an id in a string, as the key of a plain object does (use an Immutable.js Map). If the asymmetry is intended, remove the symmetry declaration."
    `);
  });

  test('an action that reads the first id of a map', async () => {
    const first = (state: Votes, id: ProcessId) =>
      fair(state, id) ||
      (state.winner === null && { winner: ids.find((one) => state.of.get(one) === 1) ?? id });
    expect(await firstLine(votes(start, ids, first))).toMatchInlineSnapshot(
      `"votes: action "vote" treats voter-3 specially, which breaks the declared symmetry."`,
    );
  });

  test('an action that is missing for some ids', async () => {
    expect(await firstLine(votes(start, ids.slice(1), fair))).toMatchInlineSnapshot(
      `"votes: action "vote" is defined for voter-2, but not for voter-1, which breaks the declared symmetry. If that is a mistake, define the action for all of them. Otherwise, remove the symmetry declaration."`,
    );
  });

  test('an initial state', async () => {
    const initial = { ...start, winner: ids[1] ?? null };
    expect(await firstLine(votes(initial, ids, fair))).toMatchInlineSnapshot(
      `"votes: initial treats voter-2 specially, which breaks the declared symmetry."`,
    );
  });

  test('a field that has only some of the ids as keys', async () => {
    const initial = { ...start, of: start.of.delete(ids[2] ?? ids[0]!) };
    expect(
      await firstLine(votes(initial, ids, (state, id) => state.of.has(id) && fair(state, id))),
    ).toMatchInlineSnapshot(
      `"votes: initial treats voter-3 specially, which breaks the declared symmetry."`,
    );
  });
});

test('a symmetry stays unproven if few tests would look up very many actions', async () => {
  const ids = processes('voter', 8);
  const idle = Array.from({ length: 600 }, (_, index) => index);
  const model = system({
    name: 'many-actions',
    define: () =>
      behaviour<{ n: number }>(
        { n: 0 },
        { count: ({ n }) => n < 5 && { n: n + 1 }, idle: forEach(idle, ({ n }) => n < 0 && { n }) },
        { symmetric: [ids] },
      ),
  });
  const result = await searchSpec(spec(model, { about: 'six states', properties: [] }), {
    symmetry: true,
  });
  expect(result).toMatchObject({ states: 6, symmetry: { group: 40_320, isProven: false } });
});
