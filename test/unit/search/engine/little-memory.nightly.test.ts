import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import {
  behaviour,
  forEach,
  invariant,
  type Spec,
  spec,
  system,
} from '../../../../checker/index.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../checker/search/check.ts';
import type { SearchOptions, SearchProgress } from '../../../../checker/search/engine/result.ts';

/** Four numbers in one field: the model runs again in nearly every state. */
const gridTo = (most: number): Spec =>
  spec(
    system({
      name: 'grid',
      define: () =>
        behaviour<{ readonly c: readonly number[] }>(
          { c: [0, 0, 0, 0] },
          {
            rise: forEach(
              [0, 1, 2, 3],
              ({ c }, one) => c[one]! < most && { c: c.map((x, at) => (at === one ? x + 1 : x)) },
            ),
          },
        ),
    }),
    {
      about: 'four numbers that rise',
      properties: [
        invariant('not all are at the end', ({ c }) => c.reduce((sum, x) => sum + x) < 4 * most),
      ],
    },
  );

const runSearch = (most: number, options: Partial<SearchOptions> = {}) =>
  checkConfiguration(configure(gridTo(most)), { strategy: 'bfs', seed: 0, limits: {}, ...options });

const root = mkdtempSync(join(tmpdir(), 'holds-little-memory-'));
afterAll(() => rmSync(root, { recursive: true }));

test('where steps hardly repeat, a search on disk resumes after an interruption', async () => {
  const disk = { folder: join(root, 'grid'), interval: 0 };
  const inMemory = await runSearch(14, { engine: 'auto' });
  const interruption = new AbortController();
  const stopAt = ({ states }: SearchProgress) => states > 25_000 && interruption.abort();
  const first = await runSearch(14, {
    ...{ engine: 'auto', disk, onProgress: stopAt, signal: interruption.signal },
  });
  const second = await runSearch(14, { engine: 'auto', disk });
  expect(second).toMatchObject({ outcome: 'violated', states: inMemory.states });
  expect(second.properties).toEqual(inMemory.properties);
  expect(second.properties[0]?.path?.steps.length).toBe(56);
  expect(first.stopped).toBe('interrupted');
  expect(second.restored?.states).toBeGreaterThan(0);
});

test('with too little memory a search on disk advances, and reports how much it needs', async () => {
  const disk = { folder: join(root, 'little'), interval: 0 };
  const found: number[] = [];
  for (const _ of [1, 2]) {
    const used = process.memoryUsage.rss() / 2 ** 20;
    const { stopped, memoryNeeded } = await runSearch(39, {
      disk,
      limits: { megabytes: used },
    });
    expect(stopped).toBe('memory');
    expect(memoryNeeded?.megabytes).toBeGreaterThan(used);
    found.push(memoryNeeded?.states ?? 0);
  }
  expect(found[0]).toBeGreaterThan(0);
  expect(found[1]).toBeGreaterThan(found[0]!);
});
