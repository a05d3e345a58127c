import { expect, test } from 'vitest';
import { fencing } from '../../models/fencing.ts';
import { processOf } from './processes.ts';

test('the lock service grants with 33 first, and not while someone has the lock', () => {
  const service = processOf(fencing, 'lockService');
  const held = { holder: service.id('client-1'), token: 33 };
  expect(service.receive(service.initial, { kind: 'acquire' }, 'client-1')).toEqual([
    { next: held, sends: ['granted → client-1'] },
  ]);
  expect(service.receive(held, { kind: 'acquire' }, 'client-2')).toEqual([
    { next: held, sends: ['refused → client-2'] },
  ]);
});

test('the storage rejects 33 after 34', () => {
  const storage = processOf(fencing, 'storage');
  const last = { writer: storage.id('client-2'), token: 34 };
  expect(storage.receive(last, { kind: 'write', token: 33 }, 'client-1')).toEqual([
    { next: last, sends: ['rejected → client-1'] },
  ]);
});
