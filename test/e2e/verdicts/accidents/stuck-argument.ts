import {
  behaviour,
  integer,
  rulebook,
  spec,
  stepInvariant,
  system,
} from '../../../../checker/index.ts';

const rules = rulebook({ isFresh: (token: number, lowest: number) => token >= lowest - 1 });

const store = system({
  name: 'store',
  rules,
  // With the default of 0, the model has a mistake: a grant does not raise the next token.
  parameters: { increment: integer(0, { from: 0, to: 1 }) },
  define: ({ increment }) =>
    behaviour(
      { next: 1, a: 0, b: 0, written: 0 },
      {
        grantA: ({ a, next }) => a === 0 && { a: next, next: next + increment },
        grantB: ({ b, next }) => b === 0 && { b: next, next: next + increment },
        write: ({ a, b, written }) =>
          [a, b]
            .filter((token) => token > 0 && (written === 0 || rules.isFresh(token, written)))
            .map((token) => ({ written: token })),
      },
    ),
});

export const stuckArgument = spec(store, {
  about: 'a store that checks fencing tokens',
  properties: [stepInvariant('no stale write', (before, after) => after.written >= before.written)],
});
