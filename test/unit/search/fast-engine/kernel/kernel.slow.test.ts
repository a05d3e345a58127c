import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';

const ROOT = new URL('../../../../../', import.meta.url);
const FOLDER = new URL('checker/search/fast-engine/kernel/', ROOT);

test('the compiled kernel is up to date with its source', () => {
  const folder = mkdtempSync(join(tmpdir(), 'holds-kernel-'));
  try {
    const made = join(folder, 'kernel.wasm');
    const compiler = new URL('node_modules/assemblyscript/bin/asc.js', ROOT).pathname;
    const config = new URL('asconfig.json', FOLDER).pathname;
    execFileSync(process.execPath, [compiler, '--config', config, '--outFile', made]);
    // `npm run assemble` rebuilds it.
    expect(readFileSync(made).equals(readFileSync(new URL('kernel.wasm', FOLDER)))).toBe(true);
  } finally {
    rmSync(folder, { recursive: true });
  }
});

test('the type of the kernel lists all its exports', () => {
  const types = readFileSync(new URL('kernel.ts', FOLDER), 'utf8');
  const [, declared = ''] = /export interface Kernel \{(.*?)\n\}/s.exec(types) ?? [];
  const names = [...declared.matchAll(/^ {2}(?:readonly )?(\w+)[:(]/gm)].map(([, name]) => name);
  const module = new WebAssembly.Module(readFileSync(new URL('kernel.wasm', FOLDER)));
  const { exports } = new WebAssembly.Instance(module, {
    env: { memory: new WebAssembly.Memory({ initial: 1, maximum: 65536, shared: true }) },
    memo: { computeResult: () => 0 },
    expand: { evaluateGuards: () => 0 },
    rows: { computeHash: () => 0 },
  });
  expect(names.sort()).toEqual(
    Object.keys(exports)
      .filter((name) => name !== 'memory')
      .sort(),
  );
});
