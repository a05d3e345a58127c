// Compares the catalogue with its committed results, at a fraction of the cost of `check --all --strict`. That command also searches the
// deep scopes and the variants, tests symmetry in every state, measures branch coverage, and compares the diagrams and pages.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { deepScopesOf } from '../checker/language/spec/scopes.ts';
import { allSpecs } from './all-specs.ts';
import { folder, interruptAt, started } from './commands/cli/started.ts';

interface Scope {
  readonly name?: string | null;
  readonly states: number;
  readonly transitions: number;
  readonly depth: number;
}

interface Results {
  readonly spec: string;
  readonly scopes: readonly Scope[];
  readonly variants: readonly { readonly name: string; readonly violates: string }[];
}

const committed: readonly Results[] = JSON.parse(
  readFileSync('counterexamples/results.json', 'utf8'),
);

const countsOf = ({ states, transitions, depth }: Scope) => ({ states, transitions, depth });

test('the guarantees of all specs are the committed ones', async () => {
  const file = join(folder, 'guarantees.json');
  // The command compares them before its first search.
  const args = ['--all', '--workers', '1', '--output', `json=${file}`];
  const { out } = await started(args, 'check', {}, process.cwd(), interruptAt(/ states /));
  expect(JSON.parse(readFileSync(file, 'utf8')).guarantees, out).toEqual([]);
});

test.each(allSpecs.map((spec) => [spec.name, spec] as const))(
  '%s holds with the committed counts, and its variants are caught',
  { timeout: 900_000 },
  async (name, spec) => {
    const { scopes = [], variants = [] } = committed.find((one) => one.spec === name) ?? {};
    // A process of its own runs the bundled program, which is up to five times as fast as the modules that Vitest loads.
    const { code, out, err } = await started([name, '--format', 'json', '--workers', '1']);
    expect(code, err).toBe(0);
    const report = JSON.parse(out);
    expect(report.outcome).toBe('holds');
    const ordinary = scopes.filter((scope) => !deepScopesOf(spec).includes(scope.name ?? ''));
    const searched = report.scopes?.length > 0 ? report.scopes : [report];
    expect(searched.map(countsOf)).toEqual(ordinary.map(countsOf));
    expect(report.variants ?? []).toMatchObject(
      variants.map(({ name, violates }) => ({ name, violates, status: 'caught' })),
    );
  },
);
