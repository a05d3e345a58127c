import { expect, test } from 'vitest';
import { atMost, type Spec, spec, vocabulary, weak } from '../../../../checker/index.ts';
import { paxosSpec } from '../../../../specs/paxos.ts';
import { twoPhaseCommitSpec } from '../../../../specs/two-phase-commit.ts';
import { checkCommand } from '../../commands/cli/fake-io.ts';

const commit = (settings: string, subject: Spec = twoPhaseCommitSpec) =>
  checkCommand(subject, '--scope=three participants', `--set=participants=1,${settings}`);

test('a violated property that reads the count of an unlimited fault is explained', async () => {
  const { text } = await commit('loss=unlimited,duplication=unlimited');
  expect(text.match(/reads faults\.\w+/g)).toEqual(['reads faults.loss']);
  expect(text).toContain('not counted. Check it with a finite budget, such as --set loss=2.');
  expect((await commit('loss=2')).code).toBe(0);
});

test('a partition that never heals gets advice that works', async () => {
  const { text } = await commit('partition=1');
  expect(text).toContain('inquire (participant) changes nothing');
  expect(text).toMatch(/not weakly fair: [^.]*'heal'/);
  expect(text).not.toContain('anyStep');
  const properties = twoPhaseCommitSpec.properties.map((one) =>
    'fairness' in one && one.fairness?.length
      ? { ...one, fairness: [...one.fairness, weak('heal')] }
      : one,
  );
  expect((await commit('partition=1', { ...twoPhaseCommitSpec, properties })).code).toBe(0);
});

test.each([0, 1])('a process that stays down after %i restarts names the budget', async (used) => {
  const { text } = await commit(`crash=${used + 1},restart=${used}`);
  expect(text).toContain(`budget restart=${used}. To allow that, use --set restart=${used + 1}.`);
});

test('a value that suits a setting with a similar name leads there', async () => {
  expect((await commit('partitions=1')).err).toContain('Did you mean partition=1?');
  expect((await commit('partitions=all')).err).not.toContain('Did you mean');
});

test('a pass names a process whose steps are all pruned, and passes --strict', async () => {
  const options = ['--scope=ballots that overlap', '--set=proposers=3,acceptors=1', '--strict'];
  const { text, code } = await checkCommand(paxosSpec, ...options);
  expect(text).toMatch(/! proposer-3 never took a step\. .*: maxBallot ≤ 2\./);
  expect(code).toBe(0);
  const raised = await checkCommand(paxosSpec, ...options, '--set=maxBallot=3');
  expect(raised.text).not.toContain('never took');
});

test('a process is not idle if a symmetric one takes its steps', async () => {
  const { role, protocol, step, send } = vocabulary<{ kind: 'go' }, 'boss' | 'node'>();
  const boss = role<boolean>({
    initial: () => false,
    actions: {
      pick: (isDone, { all }) =>
        !isDone && [...all('node')].map((id) => step(true, send(id, { kind: 'go' }))),
    },
  });
  const node = role<number>({
    initial: () => 0,
    actions: { leap: () => step(2) },
    on: { go: () => step(1) },
  });
  const roles = () => ({
    boss: { count: 1, role: boss },
    node: { count: 3, role: node, symmetric: true },
  });
  const picking = spec(protocol({ name: 'picking', roles }), {
    about: 'only the chosen node has a step within the bound',
    properties: [],
    bounds: { height: atMost(1, 'node', (height) => height) },
  });
  const { text } = await checkCommand(picking);
  expect(text).toContain('(3 distinct states), with symmetry');
  expect(text).not.toContain('never took');
});
