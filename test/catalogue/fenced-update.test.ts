import { expect, test } from 'vitest';
import { fencedUpdate } from '../../models/fenced-update.ts';
import { processOf } from './processes.ts';

const storage = processOf(fencedUpdate, 'storage');
const fencedAt = (fence: number) => ({ stock: 10, fence });

test('a read raises the fence, and never lowers it', () => {
  const answered = [{ next: fencedAt(34), sends: ['stock → client-1'] }];
  expect(storage.receive(fencedAt(33), { kind: 'read', token: 34 }, 'client-1')).toEqual(answered);
  expect(storage.receive(fencedAt(34), { kind: 'read', token: 33 }, 'client-1')).toEqual(answered);
});

test('after a read with token 34, the storage accepts a write with 34 but not with 33', () => {
  const write = (token: number) =>
    storage.receive(fencedAt(34), { kind: 'write', token, stock: 9 }, 'client-1');
  expect(write(33)).toEqual([{ next: fencedAt(34), sends: ['rejected → client-1'] }]);
  expect(write(34)).toEqual([{ next: { stock: 9, fence: 34 }, sends: ['written → client-1'] }]);
});
