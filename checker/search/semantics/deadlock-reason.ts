import { List } from 'immutable';
import { joinNames } from '../../language/values/format.ts';
import type { ProcessSummary, StateView } from './state-view.ts';

/** Describes what each process waits for, to explain a deadlock: `client-1, client-2: waiting for granted`, `server: down`. */
export const describeWaiting = ({ processSummaries }: StateView): readonly string[] =>
  Array.from(
    List(processSummaries()).groupBy(describeProcess),
    ([wait, group]) => `${group.map(({ process }) => `${process}`).join(', ')}: ${wait}`,
  );

function describeProcess({ status, messageKinds }: ProcessSummary): string {
  if (status !== 'up') return status;
  return messageKinds.length === 0
    ? 'nothing left to do'
    : `waiting for ${joinNames(messageKinds, 'disjunction', Infinity)}`;
}
