import assert from 'node:assert';
import { isDeepStrictEqual } from 'node:util';
import { List, Map } from 'immutable';
import { describe, expect, test } from 'vitest';
import { behaviour, invariant, spec, system } from '../../../checker/index.ts';
import { configure } from '../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../checker/search/check.ts';
import { searching } from '../../oracles/reference/agreement.ts';

const row = system({
  name: 'row',
  define: () =>
    behaviour(
      {
        row: [] as readonly number[],
        box: { row: [] as readonly number[] },
        places: Map<string, number>(),
      },
      {
        push: ({ row, places }) =>
          row.length < 3 && {
            row: [...row, 1],
            box: { row: [...row, 1] },
            places: places.set(`place ${row.length}`, 1),
          },
      },
    ),
});

const asserted = (one: unknown, other: unknown): boolean => {
  try {
    assert.deepStrictEqual(one, other);
    return true;
  } catch {
    return false;
  }
};

describe.each(['fast', 'reference'] as const)('engine %s', (engine) => {
  const checked = (
    isEqual: (one: unknown, other: unknown) => boolean,
    part: 'row' | 'box' | 'places',
    to: unknown,
  ) =>
    checkConfiguration(
      configure(
        spec(row, {
          about: 'parts of a state that are compared by their content',
          properties: [invariant('there are not three ones', (state) => !isEqual(state[part], to))],
        }),
      ),
      searching('bfs', { engine }),
    );

  test.each([
    ['isDeepStrictEqual', isDeepStrictEqual],
    ['assert.deepStrictEqual', asserted],
  ])('%s compares arrays and objects', async (_, isEqual) => {
    for (const [part, to] of [
      ['row', [1, 1, 1]],
      ['box', { row: [1, 1, 1] }],
    ] as const) {
      const { properties } = await checked(isEqual, part, to);
      expect(properties).toMatchObject([{ status: 'violated', path: { steps: { length: 3 } } }]);
    }
  });

  test('it is rejected for collections of Immutable.js, whose hidden fields depend on how they were built', async () => {
    const to = Map(List([0, 1, 2]).map((place) => [`place ${place}`, 1]));
    await expect(checked(isDeepStrictEqual, 'places', to)).rejects.toThrow(
      'property "there are not three ones" returned different results for the same input.',
    );
  });
});
