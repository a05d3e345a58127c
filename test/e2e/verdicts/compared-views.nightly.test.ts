/** Broken models that would pass if a view compared differently from its value. The searches run without the audit. */

import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { is, List, Map, Range, Set } from 'immutable';
import { describe, expect, onTestFinished, test } from 'vitest';
import {
  allSubsets,
  behaviour,
  eachPair,
  eventually,
  forEach,
  invariant,
  observe,
  processes,
  type Spec,
  spec,
  system,
  vocabulary,
  weak,
} from '../../../checker/index.ts';
import { configure } from '../../../checker/language/spec/configuration.ts';
import type { CheckResult } from '../../../checker/search/engine/result.ts';
import { searching } from '../../oracles/reference/agreement.ts';
import { checkInTurns } from '../../unit/search/parallel/simulated-threads.ts';
import { searchSpec } from '../../unit/search/search-spec.ts';

const about = 'a comparison of views';
const { role, protocol, step } = vocabulary<never, 'node'>();

const verdictOf = ({ outcome, properties }: CheckResult) => [
  outcome,
  properties[0]?.path?.steps.length,
];

test('a hashed Set equals a split one', async () => {
  const patterns = Set(allSubsets([0, 2, 4, 6, 8, 10, 12])).filter(({ size }) => size > 6);
  const disks = system({
    name: 'disks',
    define: () =>
      behaviour(
        { failed: Set<number>() },
        {
          fail: forEach(
            Range(0, 13).toArray(),
            ({ failed }, disk) => !failed.has(disk) && { failed: failed.add(disk) },
          ),
        },
      ),
  });
  const subject = spec(disks, {
    about,
    properties: [
      invariant('the data survives', ({ failed }) => !patterns.some((one) => one.equals(failed))),
    ],
  });
  expect(verdictOf(await searchSpec(subject, { engine: 'auto' }))).toEqual(['violated', 7]);
});

test('local states that are Lists can be compared', async () => {
  const node = role<List<number>>({
    initial: () => List([0]),
    actions: { write: () => step(List([1])) },
  });
  const logs = protocol({ name: 'logs', roles: () => ({ node: { count: 2, role: node } }) });
  const subject = spec(logs, {
    about,
    properties: [
      invariant(
        'the logs agree',
        eachPair('node', (a, b) => isDeepStrictEqual(a, b)),
      ),
    ],
  });
  expect(verdictOf(await searchSpec(subject))).toEqual(['violated', 1]);
});

const meter = role<number>({ initial: () => 0, actions: { use: (n) => n < 6 && step(n + 1) } });
const meters = protocol({ name: 'meters', roles: () => ({ node: { count: 3, role: meter } }) });
const isRare = (counts: Iterable<number>) => [...counts].sort().join() === '1,2,5';

test('inFlight equals a List', async () => {
  const subject = spec(meters, {
    about,
    properties: [
      invariant(
        'the network is busy',
        ({ node }, { inFlight }) => !isDeepStrictEqual(inFlight, List()) || !isRare(node.values()),
      ),
    ],
  });
  expect(verdictOf(await searchSpec(subject))).toEqual(['violated', 8]);
});

const shards = processes('shard', 3);
const empty = Map(shards.map((id) => [id, 0]));

/** For one combination of versions, nothing is copied. */
const mirror = system({
  name: 'mirror',
  define: () =>
    behaviour(
      { primary: empty, backup: empty, isDirty: false },
      {
        write: forEach(
          shards,
          ({ primary, isDirty }, id) =>
            !isDirty &&
            primary.get(id, 0) < 6 && {
              primary: primary.set(id, primary.get(id, 0) + 1),
              isDirty: true,
            },
        ),
        copy: ({ primary, backup, isDirty }) =>
          isDirty && { backup: isRare(primary.values()) ? backup : primary, isDirty: false },
      },
    ),
});

/** One combination of readings is not billed. */
const billing = observe(meters, {
  initial: ({ node }) => ({ sent: node, billed: node }),
  note: { node: (_, after, self) => ({ self, after }) },
  record: ({ sent }, { self, after }) => {
    const next = sent.set(self, after);
    return { sent: next, billed: isRare(next.values()) ? sent : next };
  },
});

function temporaryFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'holds-views-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

const SEARCHES = {
  'in memory': searchSpec,
  'in threads': (subject: Spec) =>
    checkInTurns(configure(subject), searching('bfs', { threads: 3 })),
  'on disk': (subject: Spec) =>
    searchSpec(subject, { disk: { folder: temporaryFolder(), interval: 0 } }),
};

function equalOrFailing(a: object, b: object): boolean {
  try {
    return is(a, b) || isDeepStrictEqual(a, b);
  } catch {
    return true;
  }
}

describe.each([
  ['at once', isDeepStrictEqual],
  ['late, and catches every error', equalOrFailing],
])('a search restarts if a model lists the fields of a view %s', (_, areEqual) => {
  const copies = spec(mirror, {
    about,
    properties: [
      invariant(
        'the copies agree',
        ({ primary, backup, isDirty }) => isDirty || areEqual(primary, backup),
      ),
    ],
  });
  const bills = (network: 'any' | 'fifo') =>
    spec(billing, {
      about,
      network,
      properties: [
        invariant('the bill is right', (_, { history: { sent, billed } }) =>
          areEqual(sent, billed),
        ),
      ],
    });

  test.each(Object.entries(SEARCHES))('%s', async (_, search) => {
    expect(verdictOf(await search(copies))).toEqual(['violated', 16]);
    expect(verdictOf(await search(bills('fifo')))).toEqual(['violated', 8]);
  });

  test('with any network', async () => {
    expect(verdictOf(await searchSpec(bills('any')))).toEqual(['violated', 8]);
  });

  test('in a liveness property', async () => {
    const subject = spec(mirror, {
      about,
      properties: [
        eventually(
          'a write is copied',
          ({ primary, backup, isDirty }) =>
            !isDirty && primary.reduce((sum, n) => sum + n, 0) === 8 && areEqual(primary, backup),
          { fairness: [weak('write'), weak('copy')] },
        ),
      ],
    });
    expect((await searchSpec(subject)).outcome).toBe('violated');
  });
});

test('the command warns if a package in its bundle lists the fields of a collection', () => {
  const folder = temporaryFolder();
  mkdirSync(join(folder, 'node_modules/fields'), { recursive: true });
  writeFileSync(
    join(folder, 'node_modules/fields/index.js'),
    'exports.count = (object) => Object.keys(object).length;',
  );
  writeFileSync(
    join(folder, 'votes.ts'),
    `import { count } from 'fields';
    import { Map } from 'immutable';
    import { behaviour, invariant, spec, system } from ${JSON.stringify(resolve('checker/index.ts'))};
    const define = () => behaviour({ votes: Map({ a: 0 }) }, { clear: () => ({ votes: Map() }) });
    const properties = [invariant('someone votes', ({ votes }) => count(votes) > 0)];
    export default spec(system({ name: 'votes', define }), { about: 'votes', properties });`,
  );
  const command = ['checker/commands/cli/holds.mjs', 'check', join(folder, 'votes.ts')];
  const { stdout, stderr } = spawnSync(process.execPath, command, { encoding: 'utf8' });
  expect(stdout + stderr).toMatch(/votes\.ts:5\s+\[deep-equality: someone votes\]/);
});
