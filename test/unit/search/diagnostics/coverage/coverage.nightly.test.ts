import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { check } from '../../../../../checker/commands/library/check.ts';
import type { Diagnostic } from '../../../../../checker/search/engine/diagnostic.ts';
import { folder, started } from '../../../commands/cli/started.ts';
import { scopesSpec } from './mistakes.ts';

const FILE = 'test/unit/search/diagnostics/coverage/mistakes.ts';
const lines = readFileSync(FILE, 'utf8').split('\n');
const lineOf = (text: string): number => lines.findIndex((line) => line.includes(text)) + 1;

const expected = lines.flatMap((text, at) => {
  const [, below, finding] = /\/\/ finds( below)?: (.+)$/.exec(text) ?? [];
  return finding === undefined ? [] : `${FILE}:${at + (below ? 2 : 1)} ${finding}`;
});

/** The findings of coverage in all specs of the file. */
async function findingsWith(...options: readonly string[]): Promise<readonly string[]> {
  const { code, out } = await started([FILE, '--format', 'json', ...options]);
  expect(code).toBe(0);
  expect(out).toContain('a scope that reaches it, perhaps with more processes or faults.');
  const reports: readonly { readonly diagnostics: readonly Diagnostic[] }[] = JSON.parse(
    `[${out.replaceAll('\n}\n{', '},{')}]`,
  );
  return reports
    .flatMap(({ diagnostics }) => diagnostics)
    .filter(({ code }) => /^(unreached|coverage|hidden)-/.test(code))
    .map(({ file, line, code, subject }) => `${file}:${line} ${code}: ${subject}`)
    .toSorted();
}

test('the command reports exactly the marked branches, and writes LCOV', async () => {
  const path = join(folder, 'lcov.info');
  expect(await findingsWith('--output', `lcov=${path}`)).toEqual(expected.toSorted());
  expect(readFileSync(path, 'utf8').split('\n')).toEqual(
    expect.arrayContaining([
      `SF:${FILE}`,
      `DA:${lineOf('if (state.count > 3)')},1`,
      `DA:${lineOf("return state.phase === 'low'")},0`,
      `DA:${lineOf('return { count: state.count }')},1`,
      // This line runs only while the model is declared.
      `DA:${lineOf("server('exact', eager)")},1`,
      expect.stringMatching(new RegExp(`^BRDA:${lineOf('ternary:')},\\d+,0,0$`)),
      'end_of_record',
    ]),
  );
});

test('speculative calls on split sets neither add nor hide a branch', async () => {
  expect(await findingsWith('--engine', 'plain')).toEqual(expected.toSorted());
});

test('the library says that it has not measured coverage', async () => {
  const { diagnostics } = await check(scopesSpec);
  expect(diagnostics).toMatchObject([{ code: 'coverage-not-measured', severity: 'note' }]);
});

test('a report does not say that every branch ran if a handler never did', async () => {
  const { code, out } = await started([
    'test/unit/search/diagnostics/coverage/idle-handlers.ts',
    '--details',
  ]);
  expect(code).toBe(1);
  expect(out).toMatch(/UNTESTED {2}silent.* no handler ever ran\n/);
  expect(out).toContain('[handler-never-ran: idle add]');
  expect(out).not.toContain('every branch');
});
