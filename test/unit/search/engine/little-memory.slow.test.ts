import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { LONG, runSearch } from './grid.ts';

const root = mkdtempSync(join(tmpdir(), 'holds-little-memory-'));
afterAll(() => rmSync(root, { recursive: true }));

test(
  'with too little memory a search on disk advances, and reports how much it needs',
  LONG,
  async () => {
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
  },
);
