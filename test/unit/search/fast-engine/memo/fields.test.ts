import { List, Record } from 'immutable';
import { expect, test } from 'vitest';
import { trackFields } from '../../../../../checker/search/fast-engine/memo/fields.ts';

const State = Record<{ term: number; log: List<number> }>({ term: 0, log: List() });

/** The fields of a value that a function reads, as the tracker records them. */
function readsOf(value: unknown, read: (value: never) => unknown): readonly (string | undefined)[] {
  const fields: (string | undefined)[] = [];
  read(trackFields(value, (field) => fields.push(field)) as never);
  return fields;
}

const WHOLE = undefined;

test('reading fields of a record tracks those fields', () => {
  expect(readsOf(State(), ({ log }: { log: List<number> }) => log.size)).toEqual(['#shape', 'log']);
});

test('calling a method of a record reads the whole record', () => {
  expect(readsOf(State(), (state: ReturnType<typeof State>) => state.equals(State()))).toContain(
    WHOLE,
  );
  expect(readsOf(State(), (state: ReturnType<typeof State>) => state.toObject())).toContain(WHOLE);
});

test('plain objects are tracked by field, and as a whole when they are listed or spread', () => {
  expect(readsOf({ a: 1, b: 2 }, ({ a }: { a: number }) => a)).toEqual(['#shape', 'a']);
  expect(readsOf({ a: 1, b: 2 }, (value: object) => ({ ...value }))).toContain(WHOLE);
  expect(readsOf({ a: 1, b: 2 }, (value: object) => 'c' in value)).toContain(WHOLE);
  expect(readsOf({ a: 1, b: 2 }, (value: object) => value instanceof List)).toContain(WHOLE);
});

test('the shape of a value is tracked even if no field is read, because it may be compared with null', () => {
  expect(readsOf({ a: 1 }, (value: unknown) => value === null)).toEqual(['#shape']);
  expect(readsOf(null, (value: unknown) => value === null)).toEqual(['#shape', WHOLE]);
  expect(readsOf('idle', (value: unknown) => value === 'idle')).toEqual(['#shape', WHOLE]);
  expect(readsOf([1], (value: unknown) => Array.isArray(value))).toEqual(['#shape', WHOLE]);
});

test('the class of a record keeps its static members', () => {
  class Cell extends Record({ used: 0 }) {
    static readonly size = 3;
  }
  const tracked = Object(trackFields(new Cell(), () => undefined));
  expect(tracked.constructor.size).toBe(3);
});
