/** Compares the schedules of re-executed code. */

import { withoutDate } from './start-date.ts';
import type { Trace } from './trace.ts';

/**
 * A schedule without its timers. Older ones also lack the choice of full waits, the suffix for equal statements, some ordinary exits of
 * crashed nodes, and the usual steps of a network's optional choices.
 */
const essentials = (schedule: Trace['schedule']) =>
  schedule
    ?.filter((key) => !/^wait(:full)?$|:exit$|:usual$|:timer(#\d+)?$/.test(key))
    .map((key) => key.replace(/:by-age$/, ''));

/** Their dates may differ. */
export const isSameSchedule = (left: Trace['schedule'], right: Trace['schedule']): boolean =>
  JSON.stringify(left && withoutDate(left)) === JSON.stringify(right && withoutDate(right));

export const hasSameSteps = (left: Trace['schedule'], right: Trace['schedule']): boolean =>
  isSameSchedule(essentials(left), essentials(right));
