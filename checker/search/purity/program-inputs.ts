/**
 * Decides whether another run of the same program had the same inputs, so that `--keep` and `--queue` may use its results. Not every way to
 * read an input can be observed, so this also compares the effects: the values that a spec has captured, and what its model does.
 */

import { Seq } from 'immutable';
import { addTo, getOrCreate } from '../../language/collections.ts';
import { ignoringErrors } from '../../language/errors.ts';
import type { Configuration } from '../../language/spec/configuration.ts';
import type { Spec } from '../../language/spec/spec.ts';
import type { SearchRunner } from '../engine/search-runner.ts';
import { runInMacrotask } from '../limits/macrotask.ts';
import { runAttributed } from '../limits/running-call.ts';
import { withScopes } from '../reflection/closure-inspection.ts';
import { isObjectOrFunction } from '../reflection/functions-in.ts';
import { hiddenContents, isProxy } from '../reflection/hidden-contents.ts';
import { isBundled, readableVariables } from '../reflection/readable-variables.ts';
import { sampleResults } from '../semantics/result-sampling.ts';
import { digestOfInput } from './external-inputs.ts';
import { type InputDigests, inputDigests } from './input-digests.ts';

/** For each spec, the digests of its values and of its behaviour, by their descriptions. */
const effects = new Map<string, Record<string, string>>();

const effectsOf = (spec: string) => getOrCreate(effects, spec, () => ({}));

/** All that is known so far about the inputs of a spec in this program. */
export const programInputsOf = (spec: string): InputDigests => ({
  ...inputDigests(),
  ...effectsOf(spec),
});

/** The names of the specs whose values have been recorded. */
export const recordedSpecs = (): readonly string[] => [...effects.keys()];

/**
 * Records a digest of each variable that these specs can reach, in modules and in closures. Call it before any search, which may fill
 * caches. Only the command's bundle can tell the user's variables from those of Holds.
 */
export function recordValues(specs: readonly Spec[]): void {
  for (const spec of specs.filter(({ name }) => isBundled() && !effects.has(name)))
    for (const [variable, data] of dataByVariable(spec))
      effectsOf(spec.name)[`the value of ${variable} (spec ${spec.name})`] = digestOfInput(data);
}

/** The data that each variable leads to, as a flat list. Shared data counts for the first variable that reaches it. */
const dataByVariable = (spec: Spec): ReadonlyMap<string, readonly string[]> =>
  withScopes((scopesOf) => {
    const variablesOf = readableVariables(scopesOf);
    const data = new Map<string, string[]>();
    // These differ between any two runs, and reads of the environment are recorded one by one.
    const ids = new Map<unknown, number>([globalThis, process].map((object) => [object, 0]));
    const queue: (readonly [value: unknown, variable: string])[] = [[spec, 'a setting']];
    for (const [value, variable] of queue) {
      if (!isObjectOrFunction(value)) addTo(data, variable, `${typeof value} ${String(value)}`);
      else if (ids.has(value) || isProxy(value)) addTo(data, variable, `object ${ids.get(value)}`);
      else {
        ids.set(value, ids.size);
        const parts = partsOf(value);
        addTo(data, variable, `${parts.length} parts`);
        for (const part of parts) queue.push([part, variable]);
        queue.push(...variablesOf(value));
      }
    }
    return data;
  }, recordValues);

/** The entries of a collection, or else the names and values of the fields, read without calling getters. Code is represented by its source. */
function partsOf(object: object): readonly unknown[] {
  // A lazy sequence may be infinite.
  const entries = Seq.isSeq(object) ? undefined : hiddenContents(object);
  if (entries !== undefined) return entries;
  const fields = Object.entries(Object.getOwnPropertyDescriptors(object)).flatMap(
    ([name, { enumerable, value, get }]) => (enumerable ? [name, get ?? value] : []),
  );
  if (typeof object === 'function') return [Function.prototype.toString.call(object), ...fields];
  return object instanceof RegExp ? [String(object)] : fields;
}

/** Records a digest of the results of a model and its properties along a few random walks. */
export async function recordBehaviour(configuration: Configuration): Promise<void> {
  const { spec, variant, mutation, selectedProperties, parameters } = configuration;
  const sample = () =>
    Array.from(sampleResults(configuration, undefined), ({ results }) =>
      Array.from(results, ([label, { key }]) => `${label} ${key}`).sort(),
    );
  const results = await runInMacrotask(() =>
    runAttributed(`${spec}: a function of the model or a property`, () => ignoringErrors(sample)),
  );
  const settings = JSON.stringify({ ...parameters, variant, mutation, selectedProperties });
  effectsOf(spec)[`the behaviour of ${spec} with ${settings}`] = digestOfInput(results);
}

/** Makes a runner record the behaviour of each model that holds. Only then are the sampled functions known to return. */
export const recordingBehaviour =
  (runSearch: SearchRunner): SearchRunner =>
  async (configuration, options) => {
    const result = await runSearch(configuration, options);
    if (result.outcome === 'holds') await recordBehaviour(configuration);
    return result;
  };
