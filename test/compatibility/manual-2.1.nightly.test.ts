/** Searches an upgraded copy of the project in manual-2.1/ with the present checker, and runs its tests and its type check. */
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { describe, expect, test } from 'vitest';
import { check } from '../../checker/commands/library/check.ts';
import { RESULTS } from '../../checker/commands/result-files/results-json.ts';
import type { CountChange } from '../../checker/output/report/changed-counts.ts';
import { type ComparedFile, fileProblems } from '../../checker/output/report/regression.ts';
import type { SpecResults } from '../../checker/output/report/spec-results.ts';
import { entriesIn } from '../support/source-files.ts';
import { started } from '../unit/commands/cli/started.ts';
import { FROZEN, upgradedCopy } from './frozen-project.ts';
import { specsIn } from './projects.ts';

/** Verdicts by the name of a spec, or by `SPEC VARIANT`. */
type Verdicts = Readonly<Record<string, string>>;

/** The verdicts that differ from those of 2.1. "Upgrading" must name the cause of each. */
const CHANGED: Verdicts = {};

/** The specs that keep their verdicts, but need `--update` for their counts or traces. "Upgrading" must name the cause of each. */
const OUTDATED: readonly string[] = [];

/** The verdicts of 2.1 for the modules in bugs/, which `--all` does not load. */
const BUGS: Verdicts = {
  logger: 'VIOLATED',
  'lost-item': 'VIOLATED',
  payment: 'VIOLATED',
  seats: 'VIOLATED',
  shop: 'VIOLATED',
  'signed-vote': 'VIOLATED',
  'silent-break': 'VIOLATED',
  slots: 'HOLDS',
  'slots-on-two-servers': 'VIOLATED',
  'stale-read': 'VIOLATED',
  visits: 'VIOLATED',
};

const saved: readonly SpecResults[] = JSON.parse(readFileSync(join(FROZEN, RESULTS), 'utf8'));

/** 2.1 saved the results of specs that hold, and of variants that are violated. */
const EARLIER: Verdicts = {
  ...BUGS,
  ...Object.fromEntries(
    saved.flatMap(({ spec, variants }) => [
      [spec, 'HOLDS'],
      ...variants.map(({ name }) => [`${spec} ${name}`, 'VIOLATED']),
    ]),
  ),
};

const project = upgradedCopy();
const bugs = await specsIn(join(project, 'bugs'));

/** The fields of `--all --format json` that the test reads. */
interface Summary {
  readonly passed: boolean;
  readonly guarantees: readonly object[];
  readonly counts: readonly CountChange[];
  readonly checks: readonly {
    readonly spec: string;
    readonly variant: string | null;
    readonly verdict: string;
    readonly state: string;
    readonly files: readonly ComparedFile[];
    readonly problems: readonly string[];
  }[];
}

test('--all passes without an update, apart from the changes that "Upgrading" names', async () => {
  const options = ['--all', '--workers', '1', '--format', 'json'];
  const { out, err } = await started(options, 'check', {}, project);
  expect(out, err).not.toBe('');
  const { passed, guarantees, counts, checks }: Summary = JSON.parse(out);
  const verdicts: Record<string, string> = {};
  for (const { spec, variant, verdict } of checks)
    verdicts[variant === null ? spec : `${spec} ${variant}`] = verdict;
  for (const spec of bugs) verdicts[spec.name] = (await check(spec)).verdict;
  expect.soft(verdicts).toEqual({ ...EARLIER, ...CHANGED });
  expect.soft(guarantees).toEqual([]);

  const changed = Object.keys(CHANGED).map((name) => name.split(' ')[0]);
  const isUnchanged = ({ spec }: { spec: string }) => !changed.includes(spec);
  const failed = checks.filter(isUnchanged).filter(({ state }) => state !== 'passed');
  // An update does not help a variant that violates another property.
  const beyondUpdate = failed.filter(
    ({ files, problems }) => problems.length > fileProblems(files).length,
  );
  expect.soft(beyondUpdate).toEqual([]);
  const outdated = [...failed, ...counts.filter(isUnchanged).filter((one) => !one.isAccepted)];
  const names = new Set(outdated.map(({ spec }) => spec));
  expect.soft(names, JSON.stringify(outdated)).toEqual(new Set(OUTDATED));
  expect(passed).toBe(OUTDATED.length === 0 && checks.every(isUnchanged));
});

describe("the project's own tests", async () => {
  for (const path of entriesIn(join(project, 'test'))) await import(path);
});

test('the project is well typed with the settings of init', async () => {
  const { TSCONFIG } = await import(resolve('checker/commands/init/project/example.mjs'));
  const compilerOptions = {
    ...JSON.parse(TSCONFIG).compilerOptions,
    types: ['node'],
    typeRoots: [resolve('node_modules/@types')],
  };
  const include = ['.', resolve('checker/**/*.d.ts')];
  // The explorer's page declares the globals of a browser.
  const exclude = ['node_modules', resolve('checker/output/explorer/page')];
  const config = join(project, 'tsconfig.types.json');
  writeFileSync(
    config,
    JSON.stringify({ extends: './tsconfig.json', compilerOptions, include, exclude }),
  );
  const { signal, stdout, stderr } = spawnSync(
    'node_modules/.bin/tsc',
    ['-p', config, '--singleThreaded'],
    { encoding: 'utf8' },
  );
  // The sources of Holds need other settings, and a project sees only their declarations.
  const errors = stdout.replaceAll(/^checker\/.*\n( .*\n)*/gm, '') + stderr;
  expect({ signal, errors }).toEqual({ signal: null, errors: '' });
});
