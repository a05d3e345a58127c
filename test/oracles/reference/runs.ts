/** Whether this is `npm run test:long`, which compares more random models than `npm run test:medium`. */
export const isLong = process.env['HOLDS_TESTS'] === 'long';

/** `HOLDS_THOROUGH=1 npm run test:long` takes longer than CI allows. */
const LONG_SHARE = process.env['HOLDS_THOROUGH'] ? 1 : 1 / 2;

/** The number of random inputs to try: a sixteenth in the medium tests, half in the long tests, and all in a thorough run. */
export const runs = (all: number): number => Math.ceil(all * (isLong ? LONG_SHARE : 1 / 16));

/**
 * Options for a slow comparison. It ends shortly before the time limit of its test, so that a failure that is still shrinking is reported
 * with its smallest input so far. If inputs are left at that time, the test fails: a slow machine must not pass by comparing fewer models.
 */
export const ALL_INPUTS = { interruptAfterTimeLimit: 280_000, markInterruptAsFailure: true };
