import { behaviour, invariant, type Spec, spec, system } from '../../../../checker/index.ts';

const slow = system({
  name: 'slow',
  define: () =>
    behaviour<{ readonly at: number }>(
      { at: 0 },
      { step: ({ at }) => sleep() === 'timed-out' && at < 4 && { at: at + 1 } },
    ),
});

/** Sleeps for a moment, also on a fast machine. */
const sleep = () => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 200);

/** A search that takes some seconds, in which its worker can be killed. */
export const slowSpec: Spec = spec(slow, {
  about: 'it takes its time',
  properties: [invariant('does not go back', ({ at }) => at >= 0)],
});
