import {
  behaviour,
  integer,
  invariant,
  reachable,
  type Spec,
  spec,
  system,
} from '../checker/index.ts';

const dial = system({
  name: 'dial',
  parameters: { positions: integer(101, { from: 2, to: 20_011 }), skipsZero: true },
  define: ({ positions, skipsZero }) => {
    const to = (next: number) => (next % positions > 0 || !skipsZero) && { at: next % positions };
    return behaviour<{ readonly at: number }>(
      { at: 1 },
      { triple: ({ at }) => to(3 * at + 1), quintuple: ({ at }) => to(5 * at + 3) },
    );
  },
});

export const dialSpec: Spec = spec(dial, {
  about: 'a dial that jumps between positions',
  properties: [
    invariant('the dial is never at zero', ({ at }) => at > 0),
    reachable('the dial is at four', ({ at }) => at === 4),
  ],
  variants: { 'to-zero': { set: { skipsZero: false }, violates: 'the dial is never at zero' } },
});
