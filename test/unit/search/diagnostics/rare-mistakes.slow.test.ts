import { Set } from 'immutable';
import { describe, expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import { behaviour, spec, system } from '../../../../checker/index.ts';
import { warningsOf } from '../../../../checker/search/engine/diagnostic.ts';
import { MODELS, testMistakes, untyped } from './rare-mistakes.ts';

describe('in a state machine', () => testMistakes(MODELS['state machine']));

test('a misuse in the sample is an error even if it changes no result', async () => {
  const countOf = new Function('votes', 'return votes.count;');
  const define = () =>
    behaviour(
      { votes: Set([1]) },
      { act: ({ votes }) => countOf(votes) > 9 && { votes: votes.clear() } },
    );
  const subject = spec(system({ name: 'early', define }), { about: 'a mistake', properties: [] });
  await expect(check(subject)).rejects.toThrow('without calling it');
});

test('the warning about a harmless misuse names the function and the remedy', async () => {
  const result = await check(MODELS['state machine'](untyped('data.votes.count > 9')));
  expect(warningsOf(result)).toMatchObject([
    {
      subject: 'act',
      seen: 'The function "act" reads count without calling it.',
      remedy: 'Write count().',
    },
  ]);
});
