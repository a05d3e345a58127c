import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Finding } from '../../../../checker/language/findings/finding.ts';
import { findingKey } from '../../../../checker/language/findings/finding.ts';
import {
  mergeObservations,
  type Observations,
  withObservationsOf,
} from '../../../../checker/search/engine/observations.ts';

type Search = Observations & { readonly complete: boolean };

const finding = (code: Finding['code']): Finding => ({
  code,
  subject: 'x',
  seen: '',
  why: '',
  remedy: '',
});

/** One search suffices for the first, any may refute the second, and all must agree on the third. */
const [IMPURE, UNUSED, UNKNOWN] = [
  finding('hidden-state'),
  finding('unused-step'),
  finding('unknown-message-field'),
];

const NOTHING = { complete: true, actions: [], limits: [] };

const findingsOf = (complete: boolean, ...searches: readonly Partial<Search>[]) =>
  mergeObservations(
    searches.map((search) => ({ ...NOTHING, ...search })),
    complete,
  ).findings;

test('what one search has seen counts, whether or not it was complete', () => {
  expect(findingsOf(true, {}, { complete: false, findings: [IMPURE] })).toEqual([IMPURE]);
  expect(findingsOf(false, { findings: [IMPURE] }, { complete: false })).toEqual([IMPURE]);
});

test('complete searches conclude that something never happened, unless another has seen it', () => {
  expect(findingsOf(true, { findings: [UNUSED, UNKNOWN] }, {})).toEqual([UNUSED]);
  expect(findingsOf(true, { findings: [UNKNOWN] }, { complete: false })).toEqual([UNKNOWN]);
  const refuted = [findingKey(UNUSED)];
  expect(findingsOf(true, { findings: [UNUSED] }, { complete: false, refuted })).toEqual([]);
});

test('unfinished searches must agree on that, if they have any evidence', () => {
  const unfinished = { complete: false, findings: [UNUSED] };
  expect(findingsOf(false, unfinished, unfinished, { complete: false })).toEqual([UNUSED]);
  expect(findingsOf(false, unfinished, { complete: false, refuted: ['other'] })).toEqual([]);
  expect(findingsOf(false, { findings: [UNUSED] }, { complete: false })).toEqual([]);
});

test('the counts of parts add up, and those of a repeated search do not', () => {
  const search = (count: number, sampled: string): Search => ({
    complete: true,
    actions: [{ name: 'tick', taken: count }],
    limits: [{ name: 'most', limit: 2, cut: count }],
    sampledCalls: [sampled],
  });
  const sampledCalls = ['a', 'b'];
  expect(mergeObservations([search(1, 'a'), search(2, 'b')], true)).toMatchObject({
    actions: [{ taken: 3 }],
    limits: [{ cut: 3 }],
    sampledCalls,
  });
  expect(withObservationsOf(search(1, 'a'), [search(2, 'b')])).toMatchObject({
    ...search(1, 'a'),
    sampledCalls,
  });
});

const names = fc.subarray(['a', 'b', 'constructor']);
const probes = fc.subarray([1, 2, 3]);
const findings = fc.subarray([IMPURE, UNUSED, UNKNOWN]);

const searches: fc.Arbitrary<Search> = fc.record({
  complete: fc.boolean(),
  actions: names.chain((all) =>
    fc.tuple(...all.map((name) => fc.nat(3).map((taken) => ({ name, taken })))),
  ),
  limits: fc.nat(3).map((cut) => [{ name: 'most', limit: 2, cut }]),
  idleProcesses: names,
  hasOverflowed: fc.boolean(),
  hasExceededCapacity: fc.boolean(),
  ignoresFaults: fc.boolean(),
  sampledCalls: names,
  coverage: fc.record({
    model: probes,
    properties: fc.dictionary(fc.constantFrom('a', 'constructor'), probes),
  }),
  rules: probes.map((results) => ({ quorum: { vote: { results, sameTypeArguments: [] } } })),
  rulesInProperties: names.map((all) => all.map((rule) => [rule, 'agreement'] as const)),
  findings,
  refuted: findings.map((all) => all.map(findingKey)),
});

/** JSON in which the order of items and keys does not show. */
const unordered = (value: unknown): string =>
  typeof value === 'object' && value !== null
    ? `{${Object.entries(value)
        .map(([key, item]) => `${Array.isArray(value) ? '' : key}:${unordered(item)}`)
        .sort()}}`
    : JSON.stringify(value);

test('the order of the searches does not matter', () => {
  const orders = fc
    .array(searches, { minLength: 1, maxLength: 4 })
    .chain((all) =>
      fc.tuple(fc.constant(all), fc.shuffledSubarray(all, { minLength: all.length })),
    );
  fc.assert(
    fc.property(orders, fc.boolean(), ([one, other], complete) => {
      expect(unordered(mergeObservations(other, complete))).toBe(
        unordered(mergeObservations(one, complete)),
      );
    }),
  );
});
