import { expect, test } from 'vitest';
import { checkCommand } from '../../../unit/commands/cli/fake-io.ts';
import { twoTornWrites } from './advice-names-wrong-torn-write.ts';
import { certified } from './guided-advice-is-rejected.ts';
import { lateFence } from './key-steps-miss-cause.ts';
import { consumerGroup } from './storyboard-skips-eviction.ts';
import { forgetfulBank } from './torn-advice.ts';

const keyStepsIn = (text: string) => text.split('Key steps:')[1]!.split('\n\n')[0]!;

test('a crash after the last write is not blamed on its lost messages', async () => {
  const { out } = await checkCommand(forgetfulBank);
  expect(out).toContain('not sent: done');
  expect(out).not.toMatch(/Torn write in|resending/);
});

test('every torn write is named, and the suggested order is the correct one', async () => {
  const { out } = await checkCommand(twoTornWrites, '--variant=bug');
  expect(out.match(/(?<=Torn write in step )\d/g)).toEqual(['1', '3']);
  expect(out.split('check next:')[1]).toContain("writeOrder: { db: ['sentinel', 'manifestLog'] }");
  expect((await checkCommand(twoTornWrites)).out).toContain('  HOLDS  ');
});

test('a model with an adversary is not told to change its network', async () => {
  const { err, code } = await checkCommand(certified, '--strategy=guided');
  expect(code).toBe(2);
  expect(err).toContain('Leave it out');
  expect(err).not.toContain('unordered');
});

test('the key steps include the deletion that lets the last write succeed', async () => {
  const { out } = await checkCommand(lateFence);
  expect(keyStepsIn(out)).toMatch(/gc: .*wal − \{3\}\n.*wal \+ \{3: e2w1\}/s);
});

test('the summaries keep each step of a cycle that changes what the property reads', async () => {
  const { out, files } = await checkCommand(consumerGroup, '--variant=bug');
  expect(keyStepsIn(out).match(/timer rebalance fires/g)).toHaveLength(2);
  expect(out).toContain('The execution is fair: the system keeps taking steps.');
  const svg = files.get('counterexamples/storyboard-skips-eviction/bug.svg')!;
  const storyboard = svg.slice(0, svg.indexOf('These are'));
  expect(storyboard.match(/timer rebalance fires/g)).toHaveLength(2);
});
