/** Replays a walk (the transitions that the explorer's user has chosen) in its model, to get the states that the page shows. */

import { getOrCreate } from '../../language/collections.ts';
import { ModelError, UsageError } from '../../language/errors.ts';
import { configure } from '../../language/spec/configuration.ts';
import { selectionOf } from '../../language/spec/selection.ts';
import type { Spec } from '../../language/spec/spec.ts';
import { unknownName } from '../../language/suggestions.ts';
import { initialExecutions } from '../../search/trace/execution.ts';
import { Position } from './position.ts';
import type { Walk } from './walk.ts';

/** A walk, replayed in its model. */
export interface ReplayedWalk {
  readonly spec: Spec;
  /** The initial states. */
  readonly starts: readonly Position[];
  /** The positions (states, with their executions) of the walk, one more than it has steps. */
  readonly path: readonly Position[];
  /** Why the replay ended before the walk did, if it did. */
  readonly problem: string | undefined;
}

/** Replays walks through the models of some specs. Caches positions from one walk to the next. */
export class WalkReplayer {
  readonly #specs: readonly Spec[];
  readonly #starts = new Map<string, readonly Position[]>();

  constructor(specs: readonly Spec[]) {
    this.#specs = specs;
  }

  /** Returns an error message if the model cannot be built, or has no initial state. */
  replay(walk: Walk): ReplayedWalk | string {
    try {
      const spec = this.#specs.find(({ name }) => name === walk.spec);
      const names = this.#specs.map(({ name }) => name);
      if (spec === undefined) return unknownName('spec here', walk.spec, names);
      const starts = this.#startsOf(spec, walk);
      const start = starts[walk.start] ?? starts[0];
      return start === undefined
        ? `${spec.name} has no initial state.`
        : { spec, starts, ...applyChoices(start, walk.choices) };
    } catch (error) {
      if (error instanceof ModelError || error instanceof UsageError) return error.message;
      throw error;
    }
  }

  #startsOf(spec: Spec, walk: Walk): readonly Position[] {
    const key = JSON.stringify(selectionOf(walk));
    return getOrCreate(this.#starts, key, () => {
      const configuration = configure(spec, walk);
      return initialExecutions(configuration).map(
        (execution) => new Position(configuration, execution),
      );
    });
  }
}

function applyChoices(
  start: Position,
  choices: readonly number[],
): Pick<ReplayedWalk, 'path' | 'problem'> {
  const path = [start];
  for (const choice of choices) {
    const next = path.at(-1)?.after(choice);
    if (next === undefined)
      return {
        path,
        problem: `Step ${path.length} of this link is not possible. The model may have changed since the link was made.`,
      };
    path.push(next);
  }
  return { path, problem: undefined };
}
