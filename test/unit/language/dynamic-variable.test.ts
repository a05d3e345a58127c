import { expect, test } from 'vitest';
import { DynamicVariable } from '../../../checker/language/dynamic-variable.ts';

test('a dynamic variable has its previous value again after a call, even one that throws', () => {
  const variable = new DynamicVariable('outside');
  const fail = () => {
    throw new Error(variable.value);
  };
  variable.with('outer', () => {
    expect(() => variable.with('inner', fail)).toThrow('inner');
    expect(variable.value).toBe('outer');
  });
  expect(variable.value).toBe('outside');
});
