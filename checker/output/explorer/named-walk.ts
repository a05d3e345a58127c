import { stringifyForm } from '../../language/values/canonical.ts';
import { descriptionOf } from '../../search/semantics/transition-text.ts';
import type { Position } from './position.ts';
import type { WalkReplayer } from './replayed-walk.ts';
import { beginningOf, stepTo, type Walk } from './walk.ts';

/** A walk in terms that survive a change of the model, which renumbers its transitions. */
export interface NamedWalk {
  readonly walk: Walk;
  /** The first one chooses the initial state. Of `among` outcomes with its name, a step is the one at `rank`. */
  readonly steps: readonly { name: string; state: string; rank: number; among: number }[];
}

export function withNames(replayer: WalkReplayer, walk: Walk): NamedWalk | undefined {
  const replayed = replayer.replay(walk);
  if (typeof replayed === 'string') return undefined;
  const steps = replayed.way.map((position) => {
    const step = position.run.steps.at(-1);
    const name = step === undefined ? 'the initial state' : descriptionOf(step.transition);
    const { previous, form } = position;
    const all = previous ? outcomes(previous, name).map(([, one]) => one) : replayed.starts;
    return { name, state: stringifyForm(form), rank: all.indexOf(position), among: all.length };
  });
  return { walk, steps };
}

/** The walk in a changed model, up to the first step that no longer applies; undefined if the model cannot be made. */
export function renumbered(replayer: WalkReplayer, { walk, steps }: NamedWalk) {
  const model = replayer.replay(beginningOf(walk));
  if (typeof model === 'string') return undefined;
  const numbers: number[] = [];
  let position: Position | undefined;
  for (const { name, state, rank, among } of steps) {
    const all = position ? outcomes(position, name) : [...model.starts.entries()];
    const same = all.find(([, { form }]) => stringifyForm(form) === state);
    const found = same ?? (all.length === among ? all[rank] : undefined);
    if (found === undefined) break;
    numbers.push(found[0]);
    position = found[1];
  }
  const [[start = 0, ...choices], lost] = [numbers, steps[numbers.length]];
  const kept = stepTo({ ...(lost ? beginningOf(walk) : walk), start, choices }, walk.taken);
  const step = `step ${numbers.length} of ${steps.length - 1} (${lost?.name})`;
  return { walk: kept, problem: lost && `The model has changed, and ${step} no longer applies.` };
}

/** The positions after the steps of one name, with the numbers of their choices. */
const outcomes = (from: Position, name: string) =>
  from.possible
    .filter(({ successor }) => descriptionOf(successor.transition) === name)
    .map(({ number }) => [number, from.after(number)!] as const);
