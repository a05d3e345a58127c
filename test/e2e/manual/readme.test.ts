// Compares what the README says about the catalogue with the committed results, which `check --all` compares with real searches.
import { readFileSync } from 'node:fs';
import { assert, expect, test } from 'vitest';
import { readResults } from '../../../checker/commands/result-files/results-json.ts';
import type { Spec } from '../../../checker/language/spec/spec.ts';
import { fencingSpec } from '../../../specs/fencing.ts';
import { paxosSpec } from '../../../specs/paxos.ts';
import { raftSpec } from '../../../specs/raft.ts';
import { twoPhaseCommitSpec } from '../../../specs/two-phase-commit.ts';

const readme = readFileSync('README.md', 'utf8');
const results = readResults({ read: (path) => readFileSync(path, 'utf8') });

function resultsOf({ name }: Spec) {
  const found = results?.find(({ spec }) => spec === name);
  assert(found, `results.json lacks ${name}`);
  return found;
}

const rowOf = ({ name }: Spec): string =>
  readme.split('\n').find((line) => line.includes(`(specs/${name}.ts)`)) ?? '';

test('the report on Raft has the figures and properties of a real check', () => {
  const { properties, variants } = resultsOf(raftSpec);
  const holding = properties.filter(({ status }) => status === 'holds');
  const report = [
    ...holding.map(({ name }) => `✓ ${raftSpec.labels[name]}: ${name}`),
    `✓ … more properties; ${properties.length - holding.length} witnesses reached; ${variants.length} planted bugs caught`,
    'HOLDS  raft, within these bounds',
  ];
  const [, shown = ''] = /^```text\n(.*?)\n```$/ms.exec(readme) ?? [];
  expect(shown.split('\n').filter((line) => !report.includes(line.trim()))).toEqual([]);
});

test.each([raftSpec, paxosSpec, twoPhaseCommitSpec, fencingSpec])(
  'the counterexample of $name in the table violates the guarantee beside it',
  (spec) => {
    const row = rowOf(spec);
    const variant = resultsOf(spec).variants.find(({ name }) =>
      row.includes(`[${name}](counterexamples/${spec.name}/${name}.svg)`),
    );
    assert(variant, 'the row links to no variant');
    expect(row).toContain(`${spec.labels[variant.violates]}: ${variant.violates} |`);
  },
);

test.each([
  {
    spec: raftSpec,
    nouns: { servers: 'servers', maxTerm: 'terms', maxLog: 'entries', commands: 'command' },
  },
  // Each proposer has a value of its own.
  { spec: paxosSpec, nouns: { acceptors: 'acceptors', maxBallot: 'ballots', proposers: 'values' } },
  { spec: twoPhaseCommitSpec, nouns: { participants: 'participants' } },
  { spec: fencingSpec, nouns: { clients: 'clients', requests: 'requests each', grants: 'grants' } },
])('the table has the size at which $spec.name holds under any network', ({ spec, nouns }) => {
  const scope = resultsOf(spec).scopes.find(({ name }) => name === 'any network');
  assert(scope, 'the spec has no scope with any network');
  const { parameters, skipped = [] } = scope;
  expect(parameters).toMatchObject({ network: 'any', crash: 'unlimited', restart: 'unlimited' });
  const size = Object.entries(nouns).map(([name, noun]) => `${parameters[name]} ${noun}`);
  expect(rowOf(spec)).toContain(`| ${size.join(', ')} |`);
  expect(skipped.filter((name) => rowOf(spec).includes(name))).toEqual([]);
});

test('the comparison with TLC has the figures of the page on performance', () => {
  const page = readFileSync('docs/explanations/performance.md', 'utf8');
  const [, median, worst] = /median ratio .* is (\S+), and the range is (\S+) to/.exec(page) ?? [];
  expect(readme).toContain(`Holds is ${median} times as fast as TLC`);
  expect(readme).toContain(`takes ${Math.round(1 / Number(worst))} times as long as TLC`);
});

test('the command for five servers has the size at which Raft holds under any network', () => {
  const scope = resultsOf(raftSpec).scopes.find(({ name }) => name === 'five servers');
  assert(scope, 'Raft has no such scope');
  const { parameters } = scope;
  expect(parameters).toMatchObject({ network: 'any', crash: 'unlimited', restart: 'unlimited' });
  const { servers, maxTerm, maxLog } = parameters;
  expect(readme).toContain(
    `--scope 'five servers'    # ${servers} servers, ${maxTerm} terms, ${maxLog} entry\n`,
  );
});

test('the count of states beside a command is that of its scope', () => {
  const [, name, count] = /--scope '(.*)' +# breadth-first: (\S+) states/.exec(readme) ?? [];
  const scope = resultsOf(raftSpec).scopes.find((one) => one.name === name);
  assert(scope, 'the README names no scope of Raft');
  expect(count).toBe(scope.states.toLocaleString('en-US'));
});
