import type { CheckResult } from '../../search/engine/result.ts';
import { wrapAfter } from '../text/layout.ts';
import { duration, pluralise } from '../text/numbers.ts';
import { collisionText } from './details.ts';
import { inOneThread } from './summary/threads.ts';

/**
 * The notes of a text report on the search itself: actions that have not occurred (`taken` is 0), the chance of a fingerprint collision,
 * states restored from disk, and the most frequently called function if it made the search slow.
 */
export const searchNotes = (result: CheckResult): readonly string[] =>
  [
    ...unusedActionsNote(result),
    ...(result.hashBits !== undefined && result.states >= COLLISION_NOTE_STATES
      ? [
          `${collisionText(result.states, result.hashBits)}. ${inOneThread('--engine reference', result)} compares them in full.`,
        ]
      : []),
    ...restoredNote(result),
    ...(result.hotFunction === undefined
      ? []
      : [
          `${result.hotFunction} ran for many states. ${result.hotReason ?? 'The search is faster if it reads less of the state.'}`,
        ]),
  ].flatMap((note) => wrapAfter('  ', note));

function unusedActionsNote(result: CheckResult): readonly string[] {
  const { actions, complete, outcome, stopped } = result;
  if (complete || stopped === 'continuations exhausted' || outcome === 'violated') return [];
  const unusedActions = actions.filter(({ taken }) => taken === 0).map(({ name }) => name);
  return unusedActions.length === 0 ? [] : [`Not taken so far: ${unusedActions.join(', ')}.`];
}

/** A note on the states that a `--disk` search restored from its folder. */
function restoredNote({ restored, isOutdated }: CheckResult): readonly string[] {
  if (isOutdated)
    return ['Started from scratch: the --disk folder was written by another version of Holds.'];
  if (restored === undefined) return [];
  const { states, seconds } = restored;
  return [
    `${pluralise(states, 'state')} restored from the folder in ${duration(seconds)} (not counted towards the time limit)`,
  ];
}

/** From this number of states, every report gives the chance of a fingerprint collision. Below it, only the details do. */
const COLLISION_NOTE_STATES = 10_000_000;

/** The evidence that a declared symmetry is wrong. */
export const asymmetryLines = ({ asymmetry }: CheckResult): readonly string[] =>
  asymmetry === undefined ? [] : asymmetry.split('\n').flatMap((line) => wrapAfter('  ', line));
