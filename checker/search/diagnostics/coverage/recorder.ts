/** Measures branch coverage of the user's model and properties during a search, with the probes (counters) that the bundler inserts. */

import { getOrCreate, mapValues } from '../../../language/collections.ts';
import { ignoringErrors } from '../../../language/errors.ts';
import type { ModelInstance, SystemAction } from '../../../language/model/instance.ts';
import type { Subject } from '../../../language/model/subject.ts';
import { wrapModelFunctions } from '../../../language/model/transform.ts';
import type { Property } from '../../../language/property/property.ts';
import { wrapProperty } from '../../../language/property/wrap-predicates.ts';
import type { Configuration } from '../../../language/spec/configuration.ts';
import type { AnyFunction } from '../../../language/values/wrappers.ts';
import type { Coverage } from '../../engine/evidence.ts';
import {
  idsIn,
  instrumentation,
  type ProbeSink,
  recordHits,
} from '../../probes/instrumentation.ts';
import { reasonOf } from '../../semantics/evaluate-predicate.ts';
import type { ModelExecution } from '../../trace/execution.ts';

/**
 * Records the branches that one search runs. Probes count only inside the functions of the configuration that `instrument` returns, so
 * declarations, initial states, replays and other searches in this thread do not.
 */
export class CoverageRecorder {
  readonly #sink: ProbeSink;
  readonly #model: Uint8Array;
  readonly #properties = new Map<string, Uint8Array>();
  #stepInvariants: readonly Property<Subject>[] = [];

  /** Returns undefined if the user's modules are not instrumented. */
  static create(): CoverageRecorder | undefined {
    const sink = instrumentation()?.sink;
    return sink && new CoverageRecorder(sink);
  }

  private constructor(sink: ProbeSink) {
    this.#sink = sink;
    this.#model = new Uint8Array(sink.hits.length);
  }

  instrument(configuration: Configuration): Configuration {
    const properties = configuration.properties.map((property) => {
      const hits = getOrCreate(
        this.#properties,
        property.name,
        () => new Uint8Array(this.#model.length),
      );
      return wrapProperty(property, (fn) => recordHits(this.#sink, hits, fn));
    });
    this.#stepInvariants = properties.filter(({ kind }) => kind === 'step-invariant');
    return { ...configuration, model: this.#instrumentModel(configuration.model), properties };
  }

  /**
   * Evaluates the step invariants on steps that change nothing, which a search skips. In a correct model no step leaves a final state, so
   * `!isFinal(before) || after === before` reaches its conclusion only there, although it is not vacuous.
   */
  evaluateOnStuttering(samples: readonly ModelExecution[]): void {
    if (this.#stepInvariants.length === 0) return;
    for (const { system, steps } of samples)
      for (const { target, step } of steps) {
        const state = system.view(target);
        const input = { state, before: state, step: step && { ...step, before: step.after } };
        // A predicate may rely on something having changed.
        for (const property of this.#stepInvariants)
          ignoringErrors(() => reasonOf(property, input));
      }
  }

  get coverage(): Coverage {
    const properties = Array.from(this.#properties, ([name, hits]) => [name, idsIn(hits)]);
    return { model: idsIn(this.#model), properties: Object.fromEntries(properties) };
  }

  #instrumentModel(model: ModelInstance): ModelInstance {
    const recorded = <F extends AnyFunction>(fn: F) => recordHits(this.#sink, this.#model, fn);
    const initials = new Set<AnyFunction>(Object.values(model.roles).map(({ initial }) => initial));
    const withRoles = wrapModelFunctions({ ...model, actions: [] }, (_, fn) =>
      initials.has(fn) ? fn : recorded(fn),
    );
    const actions = model.actions.map(
      ({ act, each, choices, ...action }): SystemAction => ({
        ...action,
        act: recorded(act),
        ...(each && { each: { arguments: recorded(each.arguments), act: recorded(each.act) } }),
        ...(choices && { choices: recorded(choices) }),
      }),
    );
    const { history } = model;
    // A built-in history variable has no code of the user's.
    if (history === undefined || history.isBuiltIn) return { ...withRoles, actions };
    const observers = mapValues(history.observers, (fn) => fn && recorded(fn));
    return {
      ...withRoles,
      actions,
      history: { ...history, observers, record: recorded(history.record) },
    };
  }
}
