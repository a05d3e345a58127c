// A history that counts steps makes the covering search endless, but changes no property. So the search must still find, within a limit,
// all that the unreduced search finds without that history.
import assert from 'node:assert';
import { Set } from 'immutable';
import type { Spec } from '../../../../checker/index.ts';
import type { HistoryVariable } from '../../../../checker/language/model/instance.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { CoveringSearch } from '../../../../checker/search/covering/search.ts';
import { compile } from '../../../../checker/search/fast-engine/compile.ts';
import { searching } from '../../reference/agreement.ts';
import type { RandomSource } from '../random-source.ts';
import { withTuning } from './compare.ts';
import { unreducedSearch } from './unreduced.ts';

const MAX_CORES = 120;
const MAX_STATES = 50 * MAX_CORES;

const STEP_COUNT: HistoryVariable = {
  initial: () => ({ seen: Set(), steps: 0 }),
  observers: { node: () => 'step', hub: () => 'step' },
  record: (history) => ({ seen: Set(), steps: Object(history).steps + 1 }),
};

/**
 * @returns the number of properties that were found; undefined if the protocol has a history already, is too large, or has nothing to find
 * @throws if the search misses a property
 */
export async function compareWithEndlessHistory(
  spec: Spec,
  { pick, oneIn }: RandomSource,
): Promise<number | undefined> {
  const original = configure(spec);
  const { model, properties } = original;
  if (model.kind !== 'protocol' || model.history !== undefined) return undefined;
  const expected = [...(unreducedSearch(original, MAX_CORES)?.decided ?? [])].sort();
  if (expected.length === 0) return undefined;
  const configuration = { ...original, model: { ...model, history: STEP_COUNT } };
  const compiled = compile(configuration, searching('bfs', { symmetry: !oneIn(4) }));
  // The order of the queue takes effect with the first guess, so nothing else may find the properties before it.
  const settings = { shallow: 0, unguessed: 1, cellSize: 0, idleWalks: pick(1, 3, 10) };
  const found = withTuning(settings, () => {
    const search = new CoveringSearch(compiled, configuration, {
      maxStates: MAX_STATES,
      isEnough: ({ length }) => length >= expected.length,
    });
    for (const _ of search.run());
    return Array.from(search.findings.found.keys(), (index) => properties[index]!.name).sort();
  });
  assert.deepEqual(found, expected);
  return found.length;
}
