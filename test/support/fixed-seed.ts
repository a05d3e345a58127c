import fc from 'fast-check';

const { HOLDS_SEED = 1 } = process.env;

/** The same random inputs in each run, so that a failure is due to the change at hand. `HOLDS_SEED=7 npm test` draws others. */
fc.configureGlobal({ seed: Number(HOLDS_SEED) });
