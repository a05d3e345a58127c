import fc from 'fast-check';
import { expect, test } from 'vitest';
import { behaviour, invariant, spec, system } from '../../../../checker/index.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../checker/search/check.ts';
import { searching } from '../../../oracles/reference/agreement.ts';
import { runs } from '../../../support/samples.ts';

const NAMES = ['a', 'b', 'c', 'd'] as const;
const name = fc.constantFrom(...NAMES);
const small = fc.integer({ min: 0, max: 2 });
const action = fc.record({ write: name, from: name, atLeast: small, other: name, notAt: small });
const never = fc.record({ one: name, other: name, at: fc.integer({ min: 0, max: 3 }) });

/** Reads a constant field of the state each time, or only once if `isCached`. */
function constant(isCached: boolean): (state: { readonly config: number }) => number {
  let cached: number | undefined;
  return (state) => {
    if (!isCached) return state.config;
    cached ??= state.config;
    return cached;
  };
}

const counters = (
  actions: readonly { write: Name; from: Name; atLeast: number; other: Name; notAt: number }[],
  { one, other, at }: { one: Name; other: Name; at: number },
  isCached: boolean,
) => {
  const configIn = constant(isCached);
  return spec(
    system({
      name: 'counters',
      define: () =>
        behaviour(
          { config: 0, a: 0, b: 0, c: 0, d: 0 },
          Object.fromEntries(
            actions.map((action, index) => {
              const configOf = constant(isCached);
              return [
                `count ${index}`,
                (state: State) => {
                  const config = configOf(state);
                  const isHeld =
                    state[action.from] === action.notAt + config && state[action.other] < 1;
                  return (
                    state[action.from] >= action.atLeast &&
                    !isHeld &&
                    state[action.write] < 3 && { [action.write]: state[action.write] + 1 }
                  );
                },
              ];
            }),
          ),
        ),
    }),
    {
      about: 'four counters',
      properties: [
        invariant('never', (state) => {
          const config = configIn(state);
          return !(state[one] === at + config && state[other] === 2);
        }),
      ],
    },
  );
};

type Name = (typeof NAMES)[number];
type State = { readonly [Key in Name | 'config']: number };

test('a function that caches a constant field is memoised correctly', async () => {
  await fc.assert(
    fc.asyncProperty(
      fc.array(action, { minLength: 4, maxLength: 4 }),
      never,
      async (actions, decided) => {
        const [uncached, cached] = await Promise.all(
          [false, true].map((isCached) =>
            checkConfiguration(
              configure(counters(actions, decided, isCached)),
              searching('bfs', { keepGoing: true }),
            ),
          ),
        );
        const figures = [uncached, cached].map((result) => [
          result?.outcome,
          result?.states,
          result?.transitions,
        ]);
        expect(figures[1]).toEqual(figures[0]);
      },
    ),
    { numRuns: runs(150) },
  );
});
