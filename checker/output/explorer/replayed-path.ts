/** Replays the path that the explorer's user has chosen in its model, to get the states that the page shows. */

import { getOrCreate } from '../../language/collections.ts';
import { ModelError, UsageError } from '../../language/errors.ts';
import { configure } from '../../language/spec/configuration.ts';
import { selectionOf } from '../../language/spec/selection.ts';
import type { Spec } from '../../language/spec/spec.ts';
import { unknownName } from '../../language/suggestions.ts';
import { allowingFolds } from '../../search/semantics/foldable.ts';
import { initialExecutions } from '../../search/trace/execution.ts';
import type { ExplorerPath } from './path.ts';
import { StateNode } from './state-node.ts';

/** A path, replayed in its model. */
export interface ReplayedPath {
  readonly spec: Spec;
  /** The initial states. */
  readonly starts: readonly StateNode[];
  /** The states of the path, one more than it has steps. */
  readonly nodes: readonly StateNode[];
  /** Why the replay ended before the path did, if it did. */
  readonly problem: string | undefined;
}

/** Replays paths through the models of some specs. Caches nodes from one path to the next. */
export class PathReplayer {
  readonly #specs: readonly Spec[];
  readonly #starts = new Map<string, readonly StateNode[]>();

  constructor(specs: readonly Spec[]) {
    this.#specs = specs;
  }

  /** Returns an error message if the model cannot be built, or has no initial state. */
  replay(path: ExplorerPath): ReplayedPath | string {
    try {
      const spec = this.#specs.find(({ name }) => name === path.spec);
      const names = this.#specs.map(({ name }) => name);
      if (spec === undefined) return unknownName('spec here', path.spec, names);
      const starts = this.#startsOf(spec, path);
      const start = starts[path.start] ?? starts[0];
      return start === undefined
        ? `${spec.name} has no initial state.`
        : { spec, starts, ...applyChoices(start, path.choices) };
    } catch (error) {
      if (error instanceof ModelError || error instanceof UsageError) return error.message;
      throw error;
    }
  }

  #startsOf(spec: Spec, path: ExplorerPath): readonly StateNode[] {
    const key = JSON.stringify(selectionOf(path));
    return getOrCreate(this.#starts, key, () => {
      const configuration = allowingFolds(configure(spec, path));
      return initialExecutions(configuration).map(
        (execution) => new StateNode(configuration, execution),
      );
    });
  }
}

function applyChoices(
  start: StateNode,
  choices: readonly number[],
): Pick<ReplayedPath, 'nodes' | 'problem'> {
  const nodes = [start];
  for (const choice of choices) {
    const next = nodes.at(-1)?.after(choice);
    if (next === undefined)
      return {
        nodes,
        problem: `Step ${nodes.length} of this link is not possible. The model may have changed since the link was made.`,
      };
    nodes.push(next);
  }
  return { nodes, problem: undefined };
}
