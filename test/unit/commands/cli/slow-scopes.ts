import {
  behaviour,
  integer,
  invariant,
  type Spec,
  spec,
  system,
  value,
} from '../../../../checker/index.ts';

const slow = system({
  name: 'slow scopes',
  parameters: { most: integer(3, { from: 1, to: 9 }) },
  define: ({ most }) => {
    console.log(`searched by ${process.pid}`);
    return behaviour(value({ at: 0 }), { step: ({ at }) => rest() && at < most && { at: at + 1 } });
  },
});

/** Waits for 40 ms. */
const rest = () => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 40) === 'timed-out';

/** Its scopes take a second or more each, so that another process has started by the last. Only the last one finds the violation. */
export const slowScopesSpec: Spec = spec(slow, {
  about: 'it takes its time',
  properties: [invariant('does not go far', ({ at }) => at < 6)],
  scopes: { one: {}, two: { most: 4 }, three: { most: 5 }, four: { most: 6 } },
});
