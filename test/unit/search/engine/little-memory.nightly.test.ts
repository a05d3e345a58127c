import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import type { SearchProgress } from '../../../../checker/search/engine/result.ts';
import { LONG, runSearch } from './grid.ts';

const root = mkdtempSync(join(tmpdir(), 'holds-little-memory-'));
afterAll(() => rmSync(root, { recursive: true }));

test(
  'where steps hardly repeat, a search on disk resumes after an interruption',
  LONG,
  async () => {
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
  },
);
