/** Specs whose verdict may depend on the date. A test moves the saved date back instead of waiting. */

import { atEnd, inEveryOrder, type redis, spec } from '../../../checker/index.ts';

export const HOUR = 3_600_000;
export const DAY = 24 * HOUR;
export const NO_WAITS = { lateStart: 0, slowCall: 0 };
export const SERVED = 'the request is served';

export const dateOf = (time: number) => `date:${new Date(time).toISOString()}`;

/** A spec whose only task must return true. */
export const serving = (server: ReturnType<typeof redis<unknown>>, ann: () => Promise<boolean>) =>
  spec(inEveryOrder({ name: 'desk', world: { server }, tasks: { ann } }), {
    about: 'a request that may depend on the date',
    faults: NO_WAITS,
    properties: [atEnd(SERVED, ({ ann }) => ann.result === true)],
  });
