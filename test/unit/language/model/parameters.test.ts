import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { UsageError } from '../../../../checker/language/errors.ts';
import {
  choice,
  describeRange,
  integer,
  type Parameter,
  type ParameterValue,
  parameterOf,
  parseParameter,
} from '../../../../checker/language/model/parameters.ts';

const servers = integer(3, { from: 1, to: 5 });
const order = choice('unordered', 'fifo');
const flag = parameterOf(true);

test('a declaration has a default and a range', () => {
  expect(servers).toEqual({ type: 'integer', default: 3, from: 1, to: 5 });
  expect(order).toEqual({ type: 'choice', default: 'unordered', words: ['unordered', 'fifo'] });
  expect(flag).toEqual({ type: 'flag', default: true });
  expect(parameterOf(servers)).toBe(servers);
  expect([servers, order, flag].map(describeRange)).toEqual([
    'an integer from 1 to 5',
    'one of unordered, fifo',
    'true or false',
  ]);
});

test('a whole number is read just if it is in the range', () => {
  fc.assert(
    fc.property(fc.integer({ min: -20, max: 20 }), fc.boolean(), (value, asText) => {
      const read = () => parseParameter('servers', servers, asText ? String(value) : value);
      if (value >= 1 && value <= 5) expect(read()).toBe(value);
      else expect(read).toThrow(UsageError);
    }),
  );
});

test('choices and switches are read from strings or from values', () => {
  expect(parseParameter('network', order, 'fifo')).toBe('fifo');
  expect(parseParameter('broken', flag, 'false')).toBe(false);
  expect(parseParameter('broken', flag, true)).toBe(true);
});

describe('invalid values are rejected', () => {
  const refusal = (name: string, parameter: Parameter, given: ParameterValue) => {
    try {
      return `read as ${parseParameter(name, parameter, given)}`;
    } catch (error) {
      return error instanceof UsageError ? error.message : error;
    }
  };

  test('a number out of range', () => {
    expect(refusal('servers', servers, 99)).toMatchInlineSnapshot(
      `"servers=99 is invalid: servers must be an integer from 1 to 5. Try servers=5."`,
    );
    expect(refusal('servers', servers, '-5')).toMatchInlineSnapshot(
      `"servers=-5 is invalid: servers must be an integer from 1 to 5. Try servers=1."`,
    );
  });

  test('a value that is not an integer', () => {
    expect(refusal('servers', servers, 'zero')).toMatchInlineSnapshot(
      `"servers=zero is invalid: servers must be an integer from 1 to 5. Try servers=3."`,
    );
    expect(refusal('servers', servers, '2.5')).toMatchInlineSnapshot(
      `"servers=2.5 is invalid: servers must be an integer from 1 to 5. Try servers=3."`,
    );
    for (const text of ['', ' 2', '0x2', '1e0', 'Infinity', '٣', '+2', true])
      expect(refusal('servers', servers, text)).toContain('is invalid');
  });

  test('an unknown choice', () => {
    expect(refusal('network', order, 'fifi')).toMatchInlineSnapshot(
      `"network=fifi is invalid: network must be one of unordered, fifo. Try network=fifo."`,
    );
  });

  test('a value that is neither true nor false', () => {
    expect(refusal('broken', flag, 'ture')).toMatchInlineSnapshot(
      `"broken=ture is invalid: broken must be true or false. Try broken=true."`,
    );
    expect(refusal('broken', flag, 1)).toMatchInlineSnapshot(
      `"broken=1 is invalid: broken must be true or false. Try broken=true."`,
    );
  });
});
