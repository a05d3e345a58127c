import { expect, onTestFinished, test } from 'vitest';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../checker/search/check.ts';
import { tuning } from '../../../../checker/search/covering/tuning.ts';
import { asyncCommitSpec } from '../../../../specs/field-bugs/async-commit.ts';
import { gossipDetectorSpec } from '../../../../specs/gossip-detector.ts';
import { lockServerSpec } from '../../../../specs/lock-server.ts';
import { paxosSpec } from '../../../../specs/paxos.ts';
import { pbftSpec } from '../../../../specs/pbft.ts';
import { raftSpec } from '../../../../specs/raft.ts';
import { searching } from '../../../oracles/reference/agreement.ts';
import { emptyAppend } from './raft-without-history.ts';

const set = { network: 'any', crash: 'unlimited', restart: 'unlimited' };
const options = searching('bfs', { symmetry: true, limits: { states: 10_000 } });

const usual = { ...tuning };

/** A size of 0 turns the pair proof off, until the test ends. */
function setCellSize(cellSize: number): void {
  onTestFinished(() => void Object.assign(tuning, usual));
  tuning.cellSize = cellSize;
}

// These counts rise if any of the reductions stops reducing.
test.each([
  { spec: raftSpec, states: 596 },
  { spec: paxosSpec, states: 129 },
])('$spec.name has $states covering states', async ({ spec, states }) => {
  setCellSize(0);
  const result = await checkConfiguration(configure(spec, { set }), options);
  expect(result).toMatchObject({ complete: true, states });
  expect(result.properties.filter(({ status }) => status === 'violated')).toEqual([]);
});

test('the pair proof decides Raft in 18 cells', async () => {
  const unlimited = searching('bfs', { symmetry: true });
  const result = await checkConfiguration(configure(raftSpec, { set }), unlimited);
  expect(result).toMatchObject({ complete: true, cells: 18 });
  expect(result.properties.filter(({ status }) => status === 'violated')).toEqual([]);
});

test('without a history, the proof gives up on Raft, having added less than a fifth to the calls of the model', async () => {
  const callsWith = async (cellSize: number) => {
    setCellSize(cellSize);
    const result = await checkConfiguration(
      configure(emptyAppend),
      searching('bfs', { symmetry: true }),
    );
    expect(result.outcome).toBe('holds');
    expect(result.cells).toBeUndefined();
    return result.modelRuns!;
  };
  const [withProof, without] = [await callsWith(tuning.cellSize), await callsWith(0)];
  expect(withProof).toBeGreaterThan(without);
  expect(withProof).toBeLessThan(1.2 * without);
});

test('the counterexample of a vote that is not durable is as short as in the ordinary scope', async () => {
  const { properties } = await checkConfiguration(
    configure(raftSpec, { set, variant: 'vote-not-durable' }),
    options,
  );
  const saved = await import('../../../../counterexamples/raft/vote-not-durable.json', {
    with: { type: 'json' },
  });
  expect(properties[0]?.path?.steps).toHaveLength(saved.default.steps.length);
});

test('a counterexample lets no third replica time out for a part that one of two others can play', async () => {
  const { properties } = await checkConfiguration(
    configure(pbftSpec, { variant: 'view-change-of-2f' }),
    options,
  );
  const timeouts = properties[0]?.path?.steps.filter(
    ({ transition }) => transition.kind === 'act' && transition.action === 'timeout',
  );
  expect(timeouts).toHaveLength(2);
});

test('a violation is found although duplicates fill a queue without end', async () => {
  const { properties } = await checkConfiguration(
    configure(lockServerSpec, { set: { network: 'any' } }),
    options,
  );
  expect(properties[0]).toMatchObject({ name: 'two clients are never inside', status: 'violated' });
  expect(properties[0]?.path?.steps).toHaveLength(10);
});

test('a gossip detector that is not synchronous suspects a live node, and forgets that in a crash', async () => {
  const settings = { nodes: 2, heartbeats: 2, crash: 1, synchronous: false };
  for (const network of ['any', 'unordered']) {
    const configuration = configure(gossipDetectorSpec, { set: { ...settings, network } });
    const { properties } = await checkConfiguration(configuration, { ...options, keepGoing: true });
    const forgetting = properties.find(({ name }) => name.startsWith('a node is trusted again'));
    expect(forgetting?.status).toBe('violated');
    expect(forgetting?.path?.steps.map(({ transition }) => transition.kind).join(' ')).toBe(
      'tick tick tick tick timer crash',
    );
  }
});

// A writer mistakes a duplicate of its start timestamp for its commit timestamp, and so commits a write that it has not invoked.
test.each([{ network: 'any' }, { duplication: 1 }])(
  'async commit relies on exactly-once delivery, and fails with %o',
  async (set) => {
    await expect(checkConfiguration(configure(asyncCommitSpec, { set }), options)).rejects.toThrow(
      'completes a call that it never invoked',
    );
  },
);
