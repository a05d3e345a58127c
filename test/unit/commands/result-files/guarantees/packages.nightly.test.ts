import { copyFileSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import type { GuaranteeChange } from '../../../../../checker/output/report/guarantees/changes.ts';
import type { SpecResults } from '../../../../../checker/output/report/spec-results.ts';
import { CHECKER, projectWith } from '../../../loading/door.ts';
import { started } from '../../cli/started.ts';
import { packageSpec, SMALL } from './package-spec.ts';

const project = projectWith({ 'packages.ts': packageSpec(CHECKER) });
const RESULTS = join(project, 'counterexamples/results.json');
mkdirSync(join(project, 'counterexamples'));
mkdirSync(join(project, 'node_modules/small'), { recursive: true });
writeFileSync(join(project, 'node_modules/small/index.js'), SMALL);
writeFileSync(join(project, 'node_modules/small/package.json'), '{}');
for (const name of ['pg', 'semver', 'zod'])
  symlinkSync(resolve('node_modules', name), join(project, 'node_modules', name));

async function all(N: string, ...options: readonly string[]) {
  const args = ['--all', '--workers', '1', '--format', 'json', ...options];
  const { code, out } = await started(args, 'check', { N }, project);
  const changes: readonly GuaranteeChange[] = JSON.parse(out).guarantees;
  return { code, changed: changes.map(({ text }) => text.split('"')[1]) };
}

test('the data of packages counts, unless it differs between runs or machines', async () => {
  expect(await all('1', '--update')).toEqual({ code: 0, changed: [] });
  const [{ properties }]: [SpecResults] = JSON.parse(readFileSync(RESULTS, 'utf8'));
  const changed = properties.map(({ name }) => name).filter((name) => !name.startsWith('same'));
  expect(changed).toHaveLength(14);
  expect(await all('2')).toEqual({ code: 1, changed });
}, 240_000);

test('the results that version 1.10 wrote on Node.js 20 pass on any version of Node.js', {
  timeout: 240_000,
}, async () => {
  copyFileSync(new URL('packages-1.10.json', import.meta.url), RESULTS);
  expect(await all('1')).toEqual({ code: 0, changed: [] });
});
