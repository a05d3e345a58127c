import { behaviour, invariant, type Spec, spec, system } from '../../../../checker/index.ts';

const sleep = () => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 50);

const long = system({
  name: 'long',
  define: () => behaviour({ at: 0 }, { step: ({ at }) => sleep() && { at: at + 1 } }),
});

/** A search that does not end, and needs almost no CPU time. */
export const longSpec: Spec = spec(long, {
  about: 'it counts slowly',
  properties: [invariant('does not go back', ({ at }) => at >= 0)],
});
