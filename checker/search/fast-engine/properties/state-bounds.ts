import type { ConfiguredBound } from '../../../language/spec/configuration.ts';
import { formatModelValue } from '../../../language/values/format.ts';
import { componentsReadBy, countComponentsReadBy } from '../memo/decision-tree.ts';
import { Memo } from '../memo/memo.ts';
import type { ModelCalls } from '../memo/model-calls.ts';
import {
  type StateFunction,
  SymmetryCheck,
  type TransformedStates,
} from '../reduction/symmetry-check.ts';
import type { StateDecoder } from './predicates.ts';

/**
 * Evaluates the bounds that a spec puts on whole states, so that the search can prune the states that exceed them. Each bound is memoised
 * by the components (interned parts) of the state that it reads, and tested for invariance under the symmetry in use.
 */
export class StateBounds {
  readonly #bounds: readonly {
    readonly bound: number;
    readonly isExceeded: Memo;
    /** The checks that the bound is invariant under transformations. */
    readonly checks: readonly SymmetryCheck[];
  }[];

  constructor(
    model: string,
    bounds: readonly ConfiguredBound[],
    calls: ModelCalls,
    { components, state, world, speculationOf }: StateDecoder,
    reductions: readonly TransformedStates[] = [],
  ) {
    this.#bounds = bounds.flatMap(({ name, limit, measure }, bound) => {
      if (measure.type !== 'state') return [];
      const location = `${model}: bound "${name}"`;
      const modelFunction = {
        location,
        keyOf: String,
        speculation: speculationOf?.(measure.compute),
      };
      const isExceeded = new Memo(components, (reader) => {
        const size = calls.call(
          modelFunction,
          () => measure.compute(state(reader), world(reader)),
          () => formatModelValue(state(reader)),
        );
        return size > limit ? 1 : 0;
      });
      const result: StateFunction['result'] = (image, _, onRead) =>
        isExceeded.evaluateWithReads(image, onRead) === 1 ? 'beyond it' : 'within it';
      const checks = reductions.map((states) => new SymmetryCheck(states, { location, result }));
      return [{ bound, isExceeded, checks }];
    });
  }

  get count(): number {
    return this.#bounds.length;
  }

  /** The components that a bound and its checks have read. */
  componentsRead(index: number): readonly number[] {
    const { isExceeded, checks } = this.#bounds[index]!;
    return [isExceeded, ...checks].flatMap(({ tree }) => componentsReadBy(tree));
  }

  /** The size of those read sets. It is a cheap way to detect that `componentsRead` has changed. */
  readCount(index: number): number {
    const { isExceeded, checks } = this.#bounds[index]!;
    let count = countComponentsReadBy(isExceeded.tree);
    for (const { tree } of checks) count += countComponentsReadBy(tree);
    return count;
  }

  /** The bound's index in the configuration if the state exceeds it, and otherwise -1. */
  boundOn(index: number, state: Int32Array): number {
    const { bound, isExceeded, checks } = this.#bounds[index]!;
    for (const check of checks) check.evaluate(state);
    return isExceeded.evaluate(state) === 1 ? bound : -1;
  }
}
