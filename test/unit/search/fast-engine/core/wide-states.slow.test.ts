import { expect, test } from 'vitest';
import {
  each,
  eachStep,
  invariant,
  spec,
  stepInvariant,
  vocabulary,
} from '../../../../../checker/index.ts';
import { configure } from '../../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../../checker/search/check.ts';
import { searching } from '../../../../oracles/reference/agreement.ts';

const { role, protocol, step } = vocabulary<{ readonly kind: 'none' }, 'walker'>();

const WIDTH = 2_000;

/** The first states have the same successors, which a search leaves out, until a step decides a property. The others have their own. */
const nextOf = (at: number) => (at <= 6 ? 1_000 : 10_000 * at);

const walker = role<number>({
  initial: () => 0,
  actions: {
    walk: (at) =>
      at <= 20 &&
      Array.from({ length: at === 0 ? 20 : WIDTH }, (_, indexPath) =>
        step(at === 0 ? indexPath + 1 : nextOf(at) + indexPath),
      ),
  },
});

test('a block whose successors do not fit into the buffer is expanded in parts, even if a step decides a property', async () => {
  const wide = protocol({
    name: 'wide states',
    roles: () => ({ walker: { count: 1, role: walker } }),
  });
  const of = spec(wide, {
    about: '',
    properties: [
      stepInvariant(
        'no step to 1000',
        eachStep('walker', (_, after) => after !== 1_000),
      ),
      invariant(
        'never 150005',
        each('walker', (at) => at !== 150_005),
      ),
      invariant(
        'never 200005',
        each('walker', (at) => at !== 200_005),
      ),
    ],
  });
  const { states, properties } = await checkConfiguration(
    configure(of),
    searching('bfs', { keepGoing: true }),
  );
  expect(states).toBe(1 + 20 + WIDTH + 14 * WIDTH);
  expect(properties.map(({ path }) => path?.steps.length)).toEqual([2, 2, 2]);
});
