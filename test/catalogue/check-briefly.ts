/**
 * The check of the catalogue in `.ci/run`. Cheap specs get `--all --strict`, as all specs do in `.ci/run full`. Expensive ones skip their deep
 * scopes, and replay their variants instead of searching them. The arguments are passed on to each check.
 */
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import type { JsonReport } from '../../checker/output/report/json-types.ts';
import type { SpecResults } from '../../checker/output/report/spec-results.ts';

/** The specs whose deep scopes and variants take more than about ten CPU seconds. */
const EXPENSIVE = [
  'byzantine-generals',
  'multi-paxos',
  'object-store-log',
  'paxos',
  'pbft',
  'quorum',
  'raft',
  'raft-one-server',
  'raft-progress',
  'raft-random-timeouts',
  'raft-reads',
  'raft-snapshots',
  'redis-lock',
  'saga-choreography',
  'saga-orchestration',
  'serializable-snapshot-isolation',
  'tendermint',
  'three-phase-commit',
  'two-phase-commit',
  'viewstamped',
  'zyzzyva',
];

/** The deep scopes that are searched anyway, so that the engine meets millions of states. */
const DEEP_SCOPES = [['raft', 'deep']] as const;

/** The specs that are too expensive even in their default scopes. */
const ONLY_REPLAYED = ['paxos-three-ballots'];

const REPORT = 'node_modules/.cache/brief-report.json';
const options = process.argv.slice(2);
const results: readonly SpecResults[] = JSON.parse(
  readFileSync('counterexamples/results.json', 'utf8'),
);

/** Runs a command, and returns its output. @throws AssertionError with the output, if the exit code differs */
function holds(args: readonly string[], code = 0, output: 'pipe' | 'inherit' = 'pipe'): string {
  const { status, stdout } = spawnSync(
    process.execPath,
    ['checker/commands/cli/holds.mjs', ...args],
    { encoding: 'utf8', maxBuffer: Infinity, stdio: ['ignore', output, 'inherit'] },
  );
  assert.equal(status, code, `holds ${args.join(' ')} exited with ${status}.\n${stdout ?? ''}`);
  return stdout;
}

function savedResultsOf(name: string): SpecResults {
  const saved = results.find(({ spec }) => spec === name);
  assert.ok(saved, `results.json has no spec named ${name}.`);
  return saved;
}

type Counts = Partial<Record<'states' | 'transitions' | 'depth' | 'cells', number | undefined>>;
const countsOf = ({ states, transitions, depth, cells }: Counts = {}) => ({
  states,
  transitions,
  depth,
  cells,
});

/** Checks a spec, compares the counts of each scope with the saved ones, and returns the report. */
function checkCounts(name: string, ...selection: readonly string[]): string {
  const text = holds(['check', name, ...selection, ...options, '--output', `json=${REPORT}`]);
  const report: JsonReport = JSON.parse(readFileSync(REPORT, 'utf8'));
  for (const scope of report.scopes ?? [{ ...report, name: report.scope }]) {
    const saved = savedResultsOf(name).scopes.find((one) => one.name === (scope.name ?? null));
    const subject = [name, scope.name ?? []].flat().join(', ');
    assert.deepEqual({ subject, ...countsOf(scope) }, { subject, ...countsOf(saved) });
    console.log(`✓ ${subject}: ${scope.states} states, as saved`);
  }
  return text;
}

function checkDefaultScopes(name: string): void {
  const text = checkCounts(name, '--strict');
  // A plain check also passes if a variant is undecided, and then says "3 of 4 planted bugs caught".
  const { length } = savedResultsOf(name).variants;
  if (length > 0) assert.match(text, new RegExp(`(?<! of) ${length} planted bugs? caught`));
  console.log(`✓ ${name}: ${length} variants caught`);
}

function replayVariants(name: string): void {
  for (const variant of savedResultsOf(name).variants) {
    assert.match(holds(['replay', `counterexamples/${name}/${variant.name}.json`]), /confirmed/);
    console.log(`✓ ${name} ${variant.name}: replayed`);
  }
}

/** `--all` compares the guarantees before it searches, so a limit of one state suffices. */
function compareGuarantees(names: readonly string[]): void {
  const args = ['check', ...names, '--all', '--max-states', '1', '--format', 'json', ...options];
  assert.deepEqual(JSON.parse(holds(args, 3)).guarantees, []);
  console.log(`✓ The guarantees of ${names.length} expensive specs are as saved.`);
}

const listed: { specs: readonly { name: string }[] } = JSON.parse(
  holds(['check', '--format=json']),
);
const abridged = [...EXPENSIVE, ...ONLY_REPLAYED];
const cheap = listed.specs.map(({ name }) => name).filter((name) => !abridged.includes(name));

compareGuarantees(abridged);
holds(['check', ...cheap, '--all', '--strict', ...options], 0, 'inherit');
for (const name of EXPENSIVE) checkDefaultScopes(name);
for (const [name, scope] of DEEP_SCOPES) checkCounts(name, '--scope', scope);
for (const name of ONLY_REPLAYED) replayVariants(name);
