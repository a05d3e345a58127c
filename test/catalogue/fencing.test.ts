import { expect, test } from 'vitest';
import { check } from '../../checker/commands/library/check.ts';
import { messagesInFlight, spec } from '../../checker/index.ts';
import { fencing } from '../../models/fencing.ts';
import { fencingSpec } from '../../specs/fencing.ts';
import { fencingWithHistory } from '../../specs/fencing-history.ts';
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

test('the spec notices a storage that rejects a newer token', async () => {
  const name = 'a write is only rejected after one with a newer token';
  const consecutive = spec(fencingWithHistory, {
    about: 'the storage takes tokens for sequence numbers, and rejects a gap',
    rules: { mayWrite: (token, seen) => seen === 0 || token === seen || token === seen + 1 },
    properties: fencingSpec.properties.filter((property) => property.name === name),
    bounds: { inFlight: messagesInFlight(1) },
    scopes: { 'three clients': { clients: 3 } },
  });
  expect((await check(consecutive)).counterexample?.trace.property.reason).toBe(
    'the write with token 35 was rejected, and no newer token was accepted',
  );
});
