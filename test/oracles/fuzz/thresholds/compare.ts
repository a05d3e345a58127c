/** Compares Holds, which gets large thresholds, with the naive oracle, which gets small ones. */

import { configure } from '../../../../checker/language/spec/configuration.ts';
import { randomNumbers } from '../../../../checker/language/values/random-numbers.ts';
import { checkConfiguration } from '../../../../checker/search/check.ts';
import { withFoldedSearch } from '../../../../checker/search/state-search/folded-search.ts';
import { answer } from '../old-numbers/naive-liveness.ts';
import type { Random } from '../old-numbers/random-model.ts';
import { graphOf, randomModel, randomQuestion } from './random-model.ts';
import { specOf } from './spec-of-model.ts';

/** A property that holds as long as no threshold is reached, and preferably fails afterwards. */
function drawCase(random: Random) {
  for (;;) {
    const model = randomModel(random);
    const [real, unreached] = [graphOf(model, 1), graphOf(model, Infinity)];
    const cases = Array.from({ length: 4 }, () => randomQuestion(random, model))
      .filter((question) => answer(unreached, question) === 'holds')
      .map((question) => ({ model, question, expected: answer(real, question) }));
    const drawn = cases.find(({ expected }) => expected === 'violated');
    if (drawn || (cases[0] && random(3) === 0)) return drawn ?? cases[0]!;
  }
}

/** Says what the two have found, or describes their difference. */
export async function compare(seed: number): Promise<string> {
  const { model, question, expected } = drawCase(randomNumbers(seed));
  const configuration = configure(specOf(model, question));
  const options = { strategy: 'bfs', seed: 1, limits: {} } as const;
  const first = await checkConfiguration(configuration, { ...options, purpose: 'engine test' });
  const { properties, folded } = await withFoldedSearch(configuration, first, options);
  const { status } = properties[0]!;
  const isLarge = model.units.some((unit) => unit > 1);
  // A large unit has ticks between its multiples, and so may have further violations. Holds has replayed those.
  const isExcused = status === 'undecided' || (isLarge && status === 'violated');
  const kind = isLarge ? 'with thresholds' : 'without thresholds';
  // The first search claims a `leadsTo` only for the triggers within the spread.
  if (status === 'holds' && question.kind === 'leadsTo' && !folded)
    return `${kind}: holds within the spread`;
  if (status !== expected && !isExcused)
    return `seed ${seed}: ${status}, but the oracle says ${expected}`;
  return `${kind}: ${status === 'undecided' ? `undecided, and really ${expected}` : status}`;
}
