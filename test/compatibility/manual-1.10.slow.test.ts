/** Upgrades a copy of the project in manual-1.10/ as docs/how-to/upgrading.md says, and checks it with the present checker. */
import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { describe, expect, test } from 'vitest';
import { check } from '../../checker/commands/library/check.ts';
import { RESULTS } from '../../checker/commands/result-files/results-json.ts';
import type { SpecResults } from '../../checker/output/report/spec-results.ts';
import tsconfig from '../../tsconfig.json' with { type: 'json' };
import { entriesIn } from '../support/source-files.ts';
import { run } from '../unit/commands/cli/fake-io.ts';
import { folder, started } from '../unit/commands/cli/started.ts';
import { expectToReplay, linkPackages, specsIn, tracesIn } from './projects.ts';

const FROZEN = 'test/compatibility/manual-1.10';

/** Verdicts by the name of a spec, or by `SPEC VARIANT`. */
type Verdicts = Readonly<Record<string, string>>;

/** The verdicts that differ from those of 1.10. "Upgrading" must name the cause of each. */
const CHANGED: Verdicts = {
  // `lateStart` is 1, so the second edit may come after the first has been saved.
  debounce: 'VIOLATED',
};

/** The same for async code that is checked with `EARLIER_TIMING`. */
const CHANGED_WITH_EARLIER_TIMING: Verdicts = {};

/** The settings under which async code has the timing that was the default in 1.10. */
const EARLIER_TIMING = { lateStart: 0, slowCall: 0 };

/** The verdicts of 1.10 for the modules in bugs/, which `--all` does not load. */
const BUGS: Verdicts = {
  logger: 'VIOLATED',
  'one-server': 'HOLDS',
  payment: 'VIOLATED',
  seats: 'VIOLATED',
  'signed-vote': 'VIOLATED',
  'two-servers': 'VIOLATED',
  visits: 'VIOLATED',
};

/** The specs that set `lateStart` themselves. */
const OWN_TIMING: Readonly<Record<string, object>> = {
  batches: { lateStart: 1 },
  logger: { lateStart: 1 },
  repeats: { lateStart: 1 },
};

const saved: readonly SpecResults[] = JSON.parse(readFileSync(join(FROZEN, RESULTS), 'utf8'));

/** 1.10 saved the results of specs that hold, and of variants that are violated. */
const EARLIER: Verdicts = {
  ...BUGS,
  ...Object.fromEntries(
    saved.flatMap(({ spec, variants }) => [
      [spec, 'HOLDS'],
      ...variants.map(({ name }) => [`${spec} ${name}`, 'VIOLATED']),
    ]),
  ),
};

function upgradedCopy(): string {
  const copy = mkdtempSync(join(folder, 'manual-'));
  cpSync(FROZEN, copy, { recursive: true });
  execFileSync('git', ['apply', resolve(`${FROZEN}.patch`)], { cwd: copy });
  linkPackages(copy, ['fast-check', 'immutable', 'vitest']);
  // As in a clone, `holds` means the sources.
  const paths = Object.fromEntries(
    Object.entries(tsconfig.compilerOptions.paths).map(([name, to]) => [name, [resolve(...to)]]),
  );
  writeFileSync(join(copy, 'tsconfig.json'), JSON.stringify({ compilerOptions: { paths } }));
  return copy;
}

const project = upgradedCopy();
const bugs = await specsIn(join(project, 'bugs'));
const specs = [...bugs, ...(await specsIn(join(project, 'specs')))];

test.each(tracesIn(FROZEN))('%s replays', async (path) => {
  await expectToReplay(path, specs);
});

test('only the verdicts that "Upgrading" names have changed, and no guarantee has', async () => {
  const options = ['--all', '--update', '--workers', '1', '--format', 'json'];
  const { out, err } = await started(options, 'check', {}, project);
  expect(out, err).not.toBe('');
  const { checks, guarantees } = JSON.parse(out);
  const verdicts: Record<string, string> = {};
  for (const { spec, variant, verdict } of checks)
    verdicts[variant === null ? spec : `${spec} ${variant}`] = verdict;
  for (const spec of bugs) verdicts[spec.name] = (await check(spec)).verdict;
  expect(verdicts).toEqual({ ...EARLIER, ...CHANGED });
  expect(guarantees).toEqual([]);
  // A variant can also fail by violating another property.
  const failed = checks.filter(({ state }: { state: string }) => state !== 'passed');
  const changedSpecs = Object.keys(CHANGED).map((name) => name.split(' ')[0]);
  expect(failed.filter(({ spec }: { spec: string }) => !changedSpecs.includes(spec))).toEqual([]);
});

test.each(specs.filter(({ model }) => model.isAsync))(
  '$name keeps its verdict with the timing of 1.10',
  async (spec) => {
    const { verdict } = await check(spec, { set: { ...EARLIER_TIMING, ...OWN_TIMING[spec.name] } });
    expect(verdict).toBe(CHANGED_WITH_EARLIER_TIMING[spec.name] ?? EARLIER[spec.name]);
  },
);

test.each([
  ['log', 'lock-server', 'DIFFERS  logs/lock-server.jsonl:4'],
  ['history', 'store', 'not linearizable'],
  ['history', 'isolation', 'Write skew'],
])('%s finds the bug in logs/%s.jsonl', async (command, name, finding) => {
  const [module, log] = [`logs/${name}.ts`, `logs/${name}.jsonl`];
  const { code, out, err } = await run(
    [command, module, log],
    { [module]: () => import(join(project, module)) },
    {
      files: new Map(
        [module, log].map((path) => [path, readFileSync(join(project, path), 'utf8')]),
      ),
    },
  );
  expect({ code, out }, err).toEqual({ code: 1, out: expect.stringContaining(finding) });
});

describe("the project's own tests", async () => {
  for (const path of entriesIn(join(project, 'test'))) await import(path);
});

test('the project is well typed with the settings of init', { tags: ['full'] }, async () => {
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
