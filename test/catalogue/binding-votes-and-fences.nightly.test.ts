import { expect, test } from 'vitest';
import { check } from '../../checker/commands/library/check.ts';
import { invariant, spec } from '../../checker/index.ts';
import { twoPhaseCommit } from '../../models/two-phase-commit.ts';
import { fencedUpdateSpec } from '../../specs/fenced-update.ts';

test('a participant that keeps working after a no vote lets the transaction commit', async () => {
  const noVote = spec(twoPhaseCommit, {
    about: 'a no vote is binding',
    equalMessages: 'merged',
    faults: { duplication: 1 },
    properties: [
      invariant(
        'nothing is committed after a no vote',
        ({ coordinator }, { inFlight }) =>
          coordinator.every(({ decision }) => decision !== 'commit') ||
          !inFlight.some(({ message }) => message.kind === 'voteNo'),
      ),
    ],
    variants: {
      'keeps-working': {
        set: { afterVote: (vote) => (vote === 'voteYes' ? 'prepared' : 'working') },
        violates: 'nothing is committed after a no vote',
      },
    },
  });
  expect((await check(noVote)).outcome).toBe('holds');
  const { counterexample } = await check(noVote, { variant: 'keeps-working' });
  expect(counterexample?.trace.steps).toHaveLength(6);
});

test('fencing only the writes loses an update without any fault', async () => {
  const scope = 'two clients';
  expect((await check(fencedUpdateSpec, { scope })).outcome).toBe('holds');
  const { counterexample } = await check(fencedUpdateSpec, {
    scope,
    variant: 'fences-only-writes',
  });
  expect(counterexample?.text).toContain('2 of 10 are sold, but 9 are left');
});
