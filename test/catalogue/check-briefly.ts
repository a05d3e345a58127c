/**
 * The check of the catalogue in `.ci/run`. Cheap specs get `--all --strict`, as all specs do in `.ci/run full`. Expensive ones skip their deep
 * scopes, and replay their variants instead of searching them. The arguments are passed on to each check.
 */
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import type { VariantCheck } from '../../checker/output/report/details.ts';
import type { JsonReport } from '../../checker/output/report/json-types.ts';
import type { SpecResults } from '../../checker/output/report/spec-results.ts';

/** The specs whose deep scopes and variants take more than about five CPU seconds. */
const EXPENSIVE = [
  'multi-paxos',
  'paxos',
  'pbft',
  'quorum',
  'raft',
  'raft-membership',
  'raft-one-server',
  'raft-progress',
  'raft-random-timeouts',
  'redis-lock',
  'redis-lock-exclusion',
  'redlock',
  'replication',
  'saga-choreography',
  'saga-orchestration',
  'serializable-snapshot-isolation',
  'tendermint',
  'three-phase-commit',
  'two-phase-commit',
  'viewstamped',
  'viewstamped-three-views',
  'zyzzyva',
];

/** The specs that are too expensive even in their default scopes. */
const ONLY_REPLAYED = [
  'byzantine-generals',
  'etcd-raft',
  'gossip-detector',
  'mongo-reconfig',
  'object-store-log',
  'paxos-three-ballots',
  'raft-reads',
  'raft-snapshots',
  'write-ahead-log',
];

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

type Report = JsonReport & { readonly variants?: readonly VariantCheck[] };

/**
 * Checks specs in one process, compares the counts of each scope with the saved ones, and returns the reports. With `--keep-going`, as with
 * `--all`, no hunts accompany a search.
 */
function checkCounts(names: readonly string[], ...selection: readonly string[]): readonly Report[] {
  const args = ['check', ...names, ...selection, '--keep-going', ...options];
  holds([...args, '--output', `json=${REPORT}`]);
  // The objects follow one another without an array.
  const objects = readFileSync(REPORT, 'utf8').split(/^(?=\{)/m);
  const reports = objects.map((text): Report => JSON.parse(text));
  assert.deepEqual(reports.map(({ spec }) => spec).sort(), names.toSorted());
  for (const report of reports)
    for (const scope of report.scopes ?? [{ ...report, name: report.scope }]) {
      const { scopes } = savedResultsOf(report.spec);
      const saved = scopes.find((one) => one.name === (scope.name ?? null));
      const subject = [report.spec, scope.name ?? []].flat().join(', ');
      assert.deepEqual({ subject, ...countsOf(scope) }, { subject, ...countsOf(saved) });
      console.log(`✓ ${subject}: ${scope.states} states, as saved`);
    }
  return reports;
}

function checkDefaultScopes(names: readonly string[]): void {
  for (const { spec, variants = [] } of checkCounts(names, '--strict')) {
    // A check also passes if a variant is undecided.
    const caught = variants.filter(
      ({ status, failsAnyway }) => status === 'caught' && !failsAnyway,
    );
    assert.deepEqual(
      { spec, caught: caught.map(({ name }) => name) },
      { spec, caught: savedResultsOf(spec).variants.map(({ name }) => name) },
    );
    console.log(`✓ ${spec}: ${caught.length} variants caught`);
  }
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
checkDefaultScopes(EXPENSIVE);
for (const name of ONLY_REPLAYED) replayVariants(name);
