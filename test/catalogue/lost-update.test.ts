import { List } from 'immutable';
import { expect, test } from 'vitest';
import { lostUpdate } from '../../models/lost-update.ts';
import { processOf } from './processes.ts';

const write = { kind: 'write', was: 10, stock: 9 };

test('with compare and set, a write takes effect if the stock still is what was read', () => {
  const database = processOf(lostUpdate, 'database');
  const at = (stock: number) => ({ stock, holder: null, waiting: List() });
  expect(database.receive(at(10), write, 'server-1')).toEqual([
    { next: at(9), sends: ['written → server-1'] },
  ]);
  expect(database.receive(at(9), write, 'server-2')).toEqual([
    { next: at(9), sends: ['refused → server-2'] },
  ]);
});

test('with a lock, a read waits until the row is written', () => {
  const database = processOf(lostUpdate, 'database', { by: 'lock' });
  const [one, other] = [database.id('server-1'), database.id('server-2')];
  const held = { stock: 10, holder: one, waiting: List() };
  const awaited = { ...held, waiting: List([other]) };
  expect(database.receive(held, { kind: 'read' }, 'server-2')).toEqual([
    { next: awaited, sends: [] },
  ]);
  expect(database.receive(awaited, write, 'server-1')).toEqual([
    {
      next: { stock: 9, holder: other, waiting: List() },
      sends: ['written → server-1', 'stock → server-2'],
    },
  ]);
});
