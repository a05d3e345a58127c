/** Replays a walk (the transitions that the explorer's user has chosen) in its model, to get the states that the page shows. */

import { getOrCreate } from '../../language/collections.ts';
import { ModelError, UsageError } from '../../language/errors.ts';
import { configure } from '../../language/spec/configuration.ts';
import { selectionOf } from '../../language/spec/selection.ts';
import type { Spec } from '../../language/spec/spec.ts';
import { unknownName } from '../../language/suggestions.ts';
import { initialExecutions } from '../../search/trace/execution.ts';
import { StateNode } from './position.ts';
import type { ExplorerPath } from './walk.ts';

/** A walk, replayed in its model. */
export interface ReplayedPath {
  readonly spec: Spec;
  /** The initial states. */
  readonly starts: readonly StateNode[];
  /** The positions (states, with their executions) of the walk, one more than it has steps. */
  readonly nodes: readonly StateNode[];
  /** Why the replay ended before the walk did, if it did. */
  readonly problem: string | undefined;
}

/** Replays walks through the models of some specs. Caches positions from one walk to the next. */
export class PathReplayer {
  readonly #specs: readonly Spec[];
  readonly #starts = new Map<string, readonly StateNode[]>();

  constructor(specs: readonly Spec[]) {
    this.#specs = specs;
  }

  /** Returns an error message if the model cannot be built, or has no initial state. */
  replay(walk: ExplorerPath): ReplayedPath | string {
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

  #startsOf(spec: Spec, walk: ExplorerPath): readonly StateNode[] {
    const key = JSON.stringify(selectionOf(walk));
    return getOrCreate(this.#starts, key, () => {
      const configuration = configure(spec, walk);
      return initialExecutions(configuration).map(
        (execution) => new StateNode(configuration, execution),
      );
    });
  }
}

function applyChoices(
  start: StateNode,
  choices: readonly number[],
): Pick<ReplayedPath, 'path' | 'problem'> {
  const path = [start];
  for (const choice of choices) {
    const next = path.at(-1)?.after(choice);
    if (next === undefined)
      return {
        nodes: path,
        problem: `Step ${path.length} of this link is not possible. The model may have changed since the link was made.`,
      };
    path.push(next);
  }
  return { nodes: path, problem: undefined };
}
