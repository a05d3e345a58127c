/** Compares the catalogue with `counterexamples/`, as far as that is cheap. At night, `check --all --strict` compares everything. */

import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { fileNameOf, folderOf } from '../../checker/commands/result-files/counterexample-files.ts';
import { minBy } from '../../checker/language/collections.ts';
import type { JsonReport } from '../../checker/output/report/json-types.ts';
import type { SpecResults } from '../../checker/output/report/spec-results.ts';
import { allSpecs } from '../support/all-specs.ts';
import { checkCommand, run } from '../unit/commands/cli/fake-io.ts';

/** Even the smallest scope of these specs takes more than five CPU seconds. */
const EXPENSIVE = [
  'etcd-raft',
  'mongo-reconfig',
  'multi-paxos',
  'object-store-log',
  'paxos-three-ballots',
  'pbft',
  'raft-snapshots',
  'viewstamped-three-views',
  'zyzzyva',
];

const RESULTS = 'counterexamples/results.json';
const results: readonly SpecResults[] = JSON.parse(readFileSync(RESULTS, 'utf8'));
const withFile = (path: string) => ({ files: new Map([[path, readFileSync(path, 'utf8')]]) });

/** A covering state takes about as long as a hundred ordinary ones. */
const costOf = ({ parameters, states }: SpecResults['scopes'][number]) =>
  parameters['network'] === 'any' ? 100 * states : states;

test('every spec has saved results', () => {
  expect(results.map(({ spec }) => spec).sort()).toEqual(allSpecs.map(({ name }) => name).sort());
});

describe.each(results)('$spec', ({ spec: name, scopes, variants }) => {
  const spec = allSpecs.find((one) => one.name === name)!;

  test('replays the trace of each variant', async () => {
    expect(variants.map((variant) => variant.name)).toEqual(Object.keys(spec.variants));
    // A variant that makes a witness unreachable has no trace.
    for (const variant of variants.filter(({ steps }) => steps !== undefined)) {
      const file = `${folderOf(name)}/${fileNameOf(variant.name)}.json`;
      const { code, out, err } = await run(['replay', file], [spec], withFile(file));
      expect(code, out + err).toBe(0);
    }
  });

  test.skipIf(EXPENSIVE.includes(name))('has the saved counts in its smallest scope', async () => {
    const { name: scope, states, transitions, depth } = minBy(scopes, costOf)!;
    // With `--keep-going`, as with `--all`, no hunts accompany the search.
    const options = ['--keep-going', '--format=json', ...(scope ? [`--scope=${scope}`] : [])];
    const { out, err } = await checkCommand(spec, ...options);
    const report: JsonReport = JSON.parse(out);
    expect(report, err).toMatchObject({ states, transitions, depth });
    // One scope alone may leave a property undecided.
    expect(report.properties.filter(({ status }) => status === 'violated')).toEqual([]);
  });
});
