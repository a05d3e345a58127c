// The committed results say which guarantees a spec decides under any network.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { SpecResults } from '../../checker/output/report/spec-results.ts';
import { allSpecs } from '../support/all-specs.ts';

/** `--all` keeps these equal to the specs, and only they say which properties a search has skipped. */
const results: readonly SpecResults[] = JSON.parse(
  readFileSync('counterexamples/results.json', 'utf8'),
);

type Scope = SpecResults['scopes'][number];

const hasAnyNetwork = ({ parameters }: Scope) => parameters['network'] === 'any';

/** The guarantees with a label, by that label; in a spec without labels, its first property. */
function headlinesOf({ spec, properties }: SpecResults): readonly (readonly [string, string])[] {
  const labels = Object.entries(allSpecs.find(({ name }) => name === spec)?.labels ?? {});
  return labels.length > 0 ? labels : properties.slice(0, 1).map(({ name }) => [name, `"${name}"`]);
}

/** The choices of the model, such as a way to read, that have fewer values under any network than in all scopes. */
function restrictionsOf({ spec, scopes }: SpecResults): readonly string[] {
  const declared = Object.entries(allSpecs.find(({ name }) => name === spec)?.parameters ?? {});
  return declared.flatMap(([name, { type }]) => {
    const valuesIn = (some: readonly Scope[]) =>
      new Set(some.map(({ parameters }) => parameters[name]));
    const covered = valuesIn(scopes.filter(hasAnyNetwork));
    const isRestricted =
      type === 'choice' && name !== 'network' && covered.size < valuesIn(scopes).size;
    return isRestricted ? [` (only with \`${name}=${[...covered].join()}\`)`] : [];
  });
}

function decidedUnderAnyNetwork(result: SpecResults): string {
  const scopes = result.scopes.filter(hasAnyNetwork);
  const labels = headlinesOf(result)
    .filter(([name]) => scopes.some(({ skipped = [] }) => !skipped.includes(name)))
    .map(([, label]) => label);
  return labels.join(', ') + restrictionsOf(result).join('');
}

test.each([
  ['bank-transfer', 'Atomicity'],
  ['etcd-raft', 'Election Safety, State Machine Safety'],
  ['fenced-update', '"no update is lost"'],
  ['hinted-handoff', 'Durability'],
  ['lamport-clock', 'Clock Condition'],
  ['lost-update', '"no update is lost" (only with `by=compareAndSet`)'],
  ['observed-remove-set', 'Strong convergence'],
  ['quorum', 'Regularity'],
  ['quorum-linearizable', 'Linearizability'],
  ['raft-membership', 'Election Safety, Leader Completeness, State Machine Safety'],
  ['raft-one-server', 'Election Safety, Leader Completeness, State Machine Safety'],
  ['raft-reads', 'Linearizability, Election Safety (only with `reads=ReadIndex`)'],
  ['ring-election', 'Agreement'],
  ['saga-choreography', 'Idempotence'],
  ['saga-orchestration', 'Idempotence'],
  ['vector-clock', 'Clock Condition, Converse Clock Condition'],
])('under any network, %s decides %s', (spec, guarantee) => {
  const result = results.find((one) => one.spec === spec);
  expect(result && decidedUnderAnyNetwork(result)).toContain(guarantee);
});
