import { Map, Range } from 'immutable';
import { expect, test } from 'vitest';
import {
  behaviour,
  forEach,
  invariant,
  type Spec,
  spec,
  system,
} from '../../../../checker/index.ts';
import { provideInspector } from '../../../../checker/language/inspector.ts';
import {
  CheckBudget,
  QuotaUsage,
} from '../../../../checker/search/fast-engine/memo/check-budget.ts';
import { NODE_INSPECTOR } from '../../../../checker/search/reflection/node-inspector.ts';
import { searchSpec } from '../search-spec.ts';

provideInspector(NODE_INSPECTOR);

type Files = Map<string, number>;

const NAMES = ['a', 'b', 'c'];
const EMPTY: Files = Map(NAMES.map((name) => [name, 0]));

/** Writes each of three files three times, and then applies `finish`. */
function storeThat(finish: (files: Files) => Files | false): Spec {
  const model = system({
    name: 'store',
    define: () =>
      behaviour(
        { files: EMPTY },
        {
          put: forEach(
            ({ files }: { files: Files }) => files.keys(),
            ({ files }, name) =>
              files.get(name, 0) < 3 && { files: files.set(name, files.get(name, 0) + 1) },
          ),
          finish({ files }) {
            const next = finish(files);
            return next && { files: next };
          },
        },
      ),
  });
  return spec(model, {
    about: 'a store with late file names',
    properties: [invariant('bounded', ({ files }) => files.get('a', 0) < 4)],
  });
}

const withLateKeys = (count: number) =>
  storeThat(
    (files) =>
      files.every((writes) => writes === 3) &&
      Range(0, count).reduce((all, index) => all.set(`late ${index}`, 3), files),
  );

/** The slots of the Map and the restart that the progress reports name, without repetitions. */
async function attemptsOf(checked: Spec) {
  const attempts = new Set<string>();
  let restart: string | undefined;
  const { states } = await searchSpec(checked, {
    engine: 'auto',
    onProgress(progress) {
      restart = progress.restart;
    },
    pause: {
      isDue: () => true,
      async run(_, layout) {
        attempts.add(`${layout?.split['files']} slots ${restart ?? 'at first'}`);
        return false;
      },
    },
  });
  expect(states).toBe(4 ** 3 + 1);
  return [...attempts];
}

test('a Map is split from the start, and has room for two late keys', async () => {
  expect(await attemptsOf(withLateKeys(2))).toEqual(['5 slots at first']);
});

test('more late keys restart the search once, and the progress says why', async () => {
  expect(await attemptsOf(withLateKeys(20))).toEqual([
    '5 slots at first',
    '32 slots with a new layout for files',
  ]);
});

test('comparing a split Map with a constant by identity is rejected', async () => {
  const impure = storeThat((files) => files === EMPTY && files.set('a', 4));
  await expect(searchSpec(impure, { engine: 'auto' })).rejects.toThrow(
    /action "finish".*different results/,
  );
});

test('an invariant is vacuous if it reads only a split Map that never changes', async () => {
  const model = system({
    name: 'store',
    define: () =>
      behaviour(
        { files: EMPTY, backups: EMPTY },
        { put: ({ files }) => ({ files: files.set('a', 1) }) },
      ),
  });
  const store = spec(model, {
    about: 'no action writes a backup',
    properties: [
      invariant('backups', ({ backups }) => backups.every((writes) => writes < 2)),
      invariant('files', ({ files }) => !files.has('d')),
    ],
  });
  const { properties } = await searchSpec(store, { engine: 'auto' });
  expect(properties.map(({ untested }) => untested !== undefined)).toEqual([true, false]);
});

test('a restart gets the rest of the shared budget, and a new share for each function', () => {
  const budget = new CheckBudget({ total: 100, perFunction: 10 });
  budget.charge(new QuotaUsage(), 0, 70);
  expect(budget.rest).toEqual({ total: 30, perFunction: 10 });
});

// One byte holds the counts up to 254, besides the id for an absent key.
test.each([253, 254, 255, 256])(
  'a restart with wider slots does not skip a violation at depth %i',
  async (depth) => {
    const model = system({
      name: 'counter',
      define: () =>
        behaviour(
          { counts: Map(Range(0, 9).map((key) => [key, 0])) },
          {
            add: ({ counts }) =>
              counts.get(0, 0) < 300 && { counts: counts.set(0, counts.get(0, 0) + 1) },
          },
        ),
    });
    const counter = spec(model, {
      about: 'a count that outgrows a byte',
      properties: [invariant('avoids it', ({ counts }) => counts.get(0) !== depth)],
    });
    const { properties } = await searchSpec(counter, { engine: 'auto' });
    expect(properties[0]?.path?.steps).toHaveLength(depth);
  },
);
