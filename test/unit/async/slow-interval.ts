import { slowInRound, specOfTasks } from './programs.ts';

/** Its search with snapshotted fakes meets a built-in limit. */
export const slowInterval = specOfTasks(false, slowInRound(4), { faults: { lateStart: 0 } });
