import { describe, test } from 'vitest';
import { expectAgreement } from './samples.ts';

// A change to a generator changes what a seed stands for. Then put each bug back, and find another seed with `npm run fuzz -- --bail`.
test.each([
  {
    family: 'any-network-endless-history',
    seed: 305,
    bug: 'the queue ignores changes to the history',
  },
  {
    family: 'any-network-asymmetric-history',
    seed: 42,
    bug: 'the `record` of `observe` is not tested for symmetry',
  },
  { family: 'any-network-learners', seed: 27, bug: 'the messages to a learner are dropped' },
  { family: 'any-network-learners', seed: 131, bug: 'an attempt outlives a refuted guess' },
  { family: 'any-network-rising', seed: 8, bug: 'a message may exceed the highest number' },
])('a covering search agrees on a protocol that differs if $bug', ({ family, seed }) =>
  expectAgreement(family, seed, 1),
);

describe.each([
  { family: 'any-network-learners', count: 150 },
  { family: 'any-network-rising', count: 100 },
  { family: 'any-network-endless-history', count: 40 },
  { family: 'any-network-asymmetric-history', count: 40 },
])('a covering search agrees with an unreduced one in $family', ({ family, count }) => {
  test('on a few protocols', () => expectAgreement(family, 301, count / 10));
  test(`on ${count} more`, { tags: ['full'] }, () => expectAgreement(family, 1001, count));
});
