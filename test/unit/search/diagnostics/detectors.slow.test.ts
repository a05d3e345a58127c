import { expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import { ASYNC_CODES } from '../../../../checker/language/findings/async-codes.ts';
import { CODES } from '../../../../checker/language/findings/codes.ts';
import { DETECTORS } from '../../../../checker/search/diagnostics/detectors.ts';
import { warningsOf } from '../../../../checker/search/engine/diagnostic.ts';
import { searchSpec } from '../search-spec.ts';
import { LATE_MISTAKES } from './late-mistakes.ts';
import { subjectsOf } from './subjects.ts';

test('every code has a row, unless it is for async code or about the other findings', () => {
  const listed = DETECTORS.flatMap(({ codes }) => codes);
  expect(new Set([...listed, ...Object.keys(ASYNC_CODES), 'unused-accept'])).toEqual(
    new Set(Object.keys(CODES)),
  );
});

test('every warning about one scope has a late mistake, or an exception in its row', () => {
  const codes = DETECTORS.flatMap(({ codes, except }) => (except ? [] : codes)).filter(
    (code) => CODES[code].needs === 'one scope' && CODES[code].severity !== 'note',
  );
  expect([...Object.keys(LATE_MISTAKES), 'no-properties']).toEqual(expect.arrayContaining(codes));
});

/** The warnings that leave a pass intact. */
const MILD = [
  'ambiguous-fairness',
  'crossed-dials',
  'each-in-witness',
  'goal-undone',
  'kept-messages-in-property',
  'wrong-symmetry',
];

test.each(Object.entries(LATE_MISTAKES))(
  '%s makes a pass UNTESTED, unless it is mild',
  async (code, specWith) => {
    const warnings = warningsOf(await check(specWith(2))).filter(
      (warning) => warning.code === code,
    );
    expect(warnings.map(({ voidsPass = false }) => voidsPass)).toEqual([!MILD.includes(code)]);
  },
);

test.each([
  ['verdict', 'discarded-result', 1],
  ['mutant', 'discarded-result', 0],
  ['mutant', 'each-in-witness', 1],
  ['control', 'each-in-witness', 0],
] as const)('a search for a %s finds %s %i times', async (purpose, code, count) => {
  const result = await searchSpec(LATE_MISTAKES[code](2), { purpose });
  expect(subjectsOf(code, result)).toHaveLength(count);
});
