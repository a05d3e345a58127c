// Compares parallel searches on three real threads with the recorded results.

import { readFileSync } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import { expect, test } from 'vitest';
import { files } from '../../../../checker/commands/io/files.ts';
import { readCommittedTrace } from '../../../../checker/commands/result-files/counterexample-files.ts';
import type { Spec } from '../../../../checker/index.ts';
import { configureScopes } from '../../../../checker/language/spec/configuration.ts';
import type { JsonReport } from '../../../../checker/output/report/json-types.ts';
import { obstacleToThreads } from '../../../../checker/search/parallel/index.ts';
import { allSpecs } from '../../../support/all-specs.ts';
import { SEED } from '../../../support/samples.ts';
import { folderWithSpecs, started } from '../../commands/cli/started.ts';

interface Recorded {
  readonly spec: string;
  readonly scopes: readonly {
    name: string | null;
    states: number;
    transitions: number;
    depth: number;
  }[];
  readonly variants: readonly { name: string; violates: string; steps?: number }[];
}

const recorded: readonly Recorded[] = JSON.parse(
  readFileSync('counterexamples/results.json', 'utf8'),
);
const project = folderWithSpecs();

async function jsonOf(args: readonly string[]): Promise<JsonReport> {
  const { out, err } = await started([...args, '--format', 'json'], 'check', {}, project);
  expect(out, err).toContain('"strategy"');
  return JSON.parse(out);
}

const reportOf = (...args: readonly string[]) =>
  jsonOf([...args, '--strategy', 'parallel', '--workers', '3']);

/** The scope of a variant's recorded trace, if it has one. The scopes before it would only pass. */
function scopeOfTrace(spec: Spec, variant: string): string | undefined {
  const trace = readCommittedTrace(spec.name, variant, files);
  const scopes = configureScopes(spec, { variant });
  return scopes.find(({ parameters }) => isDeepStrictEqual({ ...parameters }, trace?.parameters))
    ?.scope;
}

const comparisons = recorded.flatMap(({ spec: name, scopes, variants }) => {
  const spec = allSpecs.find((one) => one.name === name)!;
  const qualifies = (selection: Parameters<typeof configureScopes>[1]) =>
    configureScopes(spec, selection).some((scope) => obstacleToThreads(scope) === undefined);
  const ofScopes = scopes
    .filter((scope) => qualifies({ scope: scope.name ?? undefined }))
    .map(({ name: scope, ...counts }) => ({
      title: `${name} has its counts in the scope ${scope ?? 'that it declares'}`,
      async run() {
        const args = [name, ...(scope ? ['--scope', scope] : [])];
        // A parallel search checks a refinement without symmetry.
        const isRefinement = configureScopes(spec, { scope: scope ?? undefined }).some(
          ({ properties }) => properties.some(({ kind }) => kind === 'refinement'),
        );
        const { states, transitions, depth } = isRefinement
          ? await jsonOf([...args, '--strategy', 'bfs', '--symmetry', 'off'])
          : counts;
        const report = await reportOf(...args);
        expect(report).toMatchObject({ outcome: 'holds', workers: 3, states, transitions, depth });
        expect(report.diagnostics.filter(({ severity }) => severity === 'warning')).toEqual([]);
      },
    }));
  const ofVariants = variants
    .map((variant) => ({ ...variant, scope: scopeOfTrace(spec, variant.name) }))
    .filter(
      ({ name: variant, scope }) =>
        !spec.variants[variant]?.search && qualifies({ variant, scope }),
    )
    .map(({ name: variant, scope, violates, steps }) => ({
      title: `${name} has an equally long counterexample for the variant ${variant}`,
      async run() {
        const { properties } = await reportOf(
          name,
          '--variant',
          variant,
          ...(scope ? ['--scope', scope] : []),
        );
        const { status, trace } = properties.find((one) => one.name === violates)!;
        expect([status, trace?.steps.length]).toEqual([
          steps === undefined ? 'unreachable' : 'violated',
          steps,
        ]);
      },
    }));
  return [...ofScopes, ...ofVariants];
});

/** One comparison in this many runs, which takes about two minutes. The seed says which. */
const STRIDE = 25;

for (const [index, { title, run }] of comparisons.entries())
  if (index % STRIDE === SEED % STRIDE) test(title, run);
