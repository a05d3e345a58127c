/** A model with real servers or live fakes is live: it has no states that Holds could store, list or draw. */

import { UsageError } from '../errors.ts';

export const liveRejection = (option: string, spec: string): string =>
  `${option} does not work with ${spec}, which uses real servers or live fakes. Its code is re-executed in this process for each schedule, and no states are stored.`;

/** For work on states outside a search. @throws UsageError if the model is live */
export function requireStates(
  spec: string,
  { isLive }: { readonly isLive?: true | undefined },
  work: string,
): void {
  if (isLive) throw new UsageError(liveRejection(work, spec));
}
