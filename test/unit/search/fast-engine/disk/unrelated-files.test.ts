import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { searchSpec } from '../../search-spec.ts';
import { countersSpec } from './counters.ts';

test.each(['keys.txt', 'my-keys', 'rows-1.csv', 'checkpoints', 'process.js'])(
  'a folder with the file %s, which resembles one of a search, is rejected and left alone',
  async (name) => {
    const folder = mkdtempSync(join(tmpdir(), 'holds-disk-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    writeFileSync(join(folder, name), 'precious');
    const outcome = await searchSpec(countersSpec, { disk: { folder } }).catch(String);
    expect(readdirSync(folder)).toEqual([name]);
    expect(outcome).toContain(`it contains unrelated files, such as ${name}.`);
  },
);
