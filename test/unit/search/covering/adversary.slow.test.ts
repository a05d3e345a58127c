import { afterAll, beforeAll, expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import {
  adversary,
  eachStep,
  reachable,
  reachableStep,
  spec,
  vocabulary,
} from '../../../../checker/index.ts';
import { tuning } from '../../../../checker/search/covering/tuning.ts';

// From its first guess on, the search forms certificates at once. In these specs the adversary's single steps matter after that.

const usual = { ...tuning };
beforeAll(() => void Object.assign(tuning, { shallow: 0, unguessed: 1 }));
afterAll(() => void Object.assign(tuning, usual));

type Message = { readonly kind: 'vote' | 'quorum'; readonly round: number };
const { role, protocol, step, send } = vocabulary<Message, 'voter' | 'adversary'>();

const voter = role<number>({
  initial: () => 0,
  actions: {
    vote: (round) => round < 3 && step(round + 1, send('adversary', { kind: 'vote', round })),
  },
  on: { quorum: (own, { round }) => own === 3 && round === 2 && step(4) },
});

function voting(brokenRound?: number) {
  const justifies = ({ round }: Message): Message[] => {
    if (round === brokenRound) throw new Error('a broken certificate');
    return [{ kind: 'quorum', round }];
  };
  const certificates = { quorum: { of: 'vote', quorum: 2, justifies } } as const;
  const roles = () => ({
    voter: { count: 2, role: voter },
    adversary: adversary<Message>({ traitors: 0, certificates }),
  });
  return protocol({ name: 'voting', roles });
}

const definition = { about: 'votes', network: 'any' } as const;
const REACHED = { properties: [{ status: 'reached' }] };

test('a property that reads the adversary only in late states sees it gather signatures', async () => {
  const late = spec(voting(), {
    ...definition,
    properties: [
      reachable(
        'it gathers',
        (state) =>
          state.voter.every((round) => round === 4) &&
          state.adversary.some((tally) => tally !== null),
      ),
    ],
  });
  expect(await check(late)).toMatchObject(REACHED);
});

test('a step property sees the steps of the adversary', async () => {
  const observed = spec(voting(), {
    ...definition,
    properties: [
      reachableStep(
        'it finishes',
        eachStep('adversary', (before) => before !== null),
      ),
    ],
  });
  expect(await check(observed)).toMatchObject(REACHED);
});

test('an exception in a late certificate is reported', async () => {
  const result = await check(spec(voting(2), { ...definition, properties: [] }));
  expect(result.outcome).toBe('violated');
  expect(JSON.stringify(result)).toContain('a broken certificate');
});
