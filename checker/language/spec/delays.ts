import type { Environment } from './faults.ts';

/** Whether time can pass while a message is in flight, although the network is synchronous. */
export const hasDelays = ({ maxLatency, synchronous, budget }: Environment): boolean =>
  maxLatency > 0 || (synchronous && budget.late > 0);
