import { describe, expect, test } from 'vitest';
import type { Spec } from '../../../../../checker/index.ts';
import { configure } from '../../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../../checker/search/check.ts';
import { searching } from '../../../../oracles/reference/agreement.ts';
import { machineOf, protocolOf } from '../../../../oracles/reference/six-processes.ts';
import { checkInTurns } from '../../parallel/simulated-threads.ts';
import { searchSpec } from '../../search-spec.ts';
import { lineOf, PROVE, resumed } from './long-walks.ts';

const SPECIAL = { named: [1, 4, 2], tickets: 3 };

/** Each of these has 500 states, which are too many for a second search without a budget. */
const symmetric = machineOf({ ...SPECIAL, site: 'none' }, 100);
const asymmetric = machineOf({ ...SPECIAL, site: 'action' }, 100);

const inThreads = (subject: Spec) =>
  checkInTurns(configure(subject), searching('bfs', { ...PROVE, threads: 2 }));

describe('a walk within its budget proves the symmetry', () => {
  const proven = { outcome: 'holds', states: 500, symmetry: { isProven: true } };

  test('in memory', async () => {
    expect(await searchSpec(symmetric, PROVE)).toMatchObject(proven);
  });

  test('with threads', async () => {
    expect(await inThreads(symmetric)).toMatchObject(proven);
    await expect(inThreads(asymmetric)).rejects.toThrow('breaks the declared symmetry');
  });

  test('after resuming from disk', async () => {
    expect(await resumed(symmetric, 60)).toMatchObject(proven);
  });
});

describe('a walk that gives up claims no proof', () => {
  const unproven = { outcome: 'holds', symmetry: { group: 362_880, isProven: false } };

  test('in memory, where it makes few of the calls that a proof needs', async () => {
    const result = await searchSpec(lineOf(9), PROVE);
    expect(result).toMatchObject(unproven);
    expect(result.modelRuns).toBeLessThan(40_000);
  });

  test('with threads', async () => {
    expect(await inThreads(lineOf(9))).toMatchObject(unproven);
  });
});

test('a small search is proven in a second one, whatever that costs', async () => {
  expect((await searchSpec(lineOf(7), PROVE)).symmetry).toMatchObject({ isProven: true });
});

test('a rejection names only the processes that are special', async () => {
  await expect(searchSpec(asymmetric, PROVE)).rejects.toThrow(
    'action "audit" treats worker-2, worker-3 and worker-5 specially',
  );
  const pair = protocolOf({ site: 'handler', named: [0, 3], tickets: 2 });
  await expect(searchSpec(pair, PROVE)).rejects.toThrow('treats worker-1 and worker-4 specially');
});

test('under any network, a property of pairs is tested on each pair', async () => {
  const search = (site: 'none' | 'pair') =>
    checkConfiguration(
      configure(protocolOf({ site, named: [0, 3], tickets: 2 }), { set: { network: 'any' } }),
      searching('bfs', PROVE),
    );
  expect((await search('none')).symmetry).toMatchObject({ isProven: true });
  await expect(search('pair')).rejects.toThrow('treats worker-1 and worker-4 specially');
});
