import { expect, test } from 'vitest';
import { add, inTransaction, outcomes, readThenWrite } from './accounts.ts';

test.each([
  ['ReadCommitted', ['- - [2,1]', '- - [3,1]']],
  ['RepeatableRead', ['- - [3,1]', '- P2034 [2,1]', 'P2034 - [2,1]']],
  ['Serializable', ['- - [3,1]', '- P2034 [2,1]', 'P2034 - [2,1]']],
])('a read followed by a write at %s', async (level, expected) => {
  const task = inTransaction(readThenWrite, level);
  expect(await outcomes([task, task])).toEqual(expected);
});

test('only Serializable prevents write skew', async () => {
  const leave = (id: number, level: string) =>
    inTransaction(async (accounts) => {
      if ((await accounts.count({ where: { points: 1 } })) === 2) await add(accounts, id, -1);
    }, level);
  const both = (level: string) => outcomes([leave(1, level), leave(2, level)]);
  expect(await both('RepeatableRead')).toContain('- - [0,0]');
  expect(await both('Serializable')).not.toContain('- - [0,0]');
});
