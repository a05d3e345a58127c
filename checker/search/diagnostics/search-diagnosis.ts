import { Asymmetry, InvalidValue, NotPure, NotShiftInvariant } from '../../language/errors.ts';
import { lazy } from '../../language/lazy.ts';
import type { ModelInstance } from '../../language/model/instance.ts';
import { type Wrap, wrapModelFunctions } from '../../language/model/transform.ts';
import { isWatched } from '../../language/purity/watched-run.ts';
import type { Configuration } from '../../language/spec/configuration.ts';
import { type AnyFunction, asWrapperOf } from '../../language/values/wrappers.ts';
import type { Exploration } from '../engine/engine.ts';
import { type DiagnosticEvidence, mergeEvidence } from '../engine/evidence.ts';
import { skips } from '../engine/purposes.ts';
import type { CheckResult, PropertyResult, SearchOptions } from '../engine/result.ts';
import type { Deadline } from '../limits/deadline.ts';
import { setActivity } from '../limits/running-call.ts';
import { watchVariables } from '../purity/changed-variables.ts';
import { withFunctionSource } from '../purity/error-source.ts';
import { wrapUserFunctions } from '../semantics/call-functions.ts';
import { CoverageRecorder } from './coverage/recorder.ts';
import { type Detector, meets, type SearchObserver, type SearchStart } from './detector.ts';
import { DETECTORS } from './detectors.ts';
import { type Premise, premisesOf } from './properties/premises.ts';
import { markVacuous } from './properties/vacuity.ts';
import { replaySample, type SearchSample } from './sample.ts';

/** Runs the detectors that the purpose of one search selects, and gathers their evidence. */
export class SearchDiagnosis {
  /** The declared properties are followed by a witness for each premise, a situation without which a property is vacuous. */
  readonly configuration: Configuration;
  readonly #premises: readonly Premise[];
  readonly #recorder = CoverageRecorder.create();
  readonly #start: SearchStart;
  readonly #observers = new Map<Detector, SearchObserver>();

  constructor(configuration: Configuration, options: SearchOptions) {
    this.#premises = configuration.properties.flatMap(premisesOf);
    const witnesses = this.#premises.map(({ witness }) => witness);
    this.configuration = {
      ...configuration,
      properties: [...configuration.properties, ...witnesses],
    };
    this.#start = { options, outerVariables: lazy(() => watchVariables(configuration)) };
    for (const detector of skips(options, 'diagnostics') ? [] : DETECTORS) {
      const { work, observe, examine } = detector;
      if (work && skips(options, work)) continue;
      const observer = examine ? { conclude: examine } : observe?.(configuration, this.#start);
      if (observer) this.#observers.set(detector, observer);
    }
  }

  /** The configuration for the engine, with its functions wrapped for observation. */
  instrument(model: ModelInstance): Configuration {
    const observers = [...this.#observers.values()];
    const inner = withWatchedRuns({ ...this.configuration, model }, observers);
    const watched = model.kind === 'system' ? inner : observed(inner, observers);
    return this.#recorder?.instrument(watched) ?? watched;
  }

  /**
   * @returns the evidence, the replayed samples, and the results, in which `untested` says why a property is vacuous
   * @throws ModelError if the model is shown to be impure, or reads a field that cannot exist
   * @throws DeadlinePassed if the deadline passes during these checks
   */
  async conclude(
    exploration: Exploration,
    properties: readonly PropertyResult[],
    deadline: Deadline,
  ): Promise<DiagnosticEvidence & Pick<CheckResult, 'properties' | 'coverage'> & SearchSample> {
    setActivity('checking a sample of states');
    const { configuration } = this;
    const sample = lazy(() => replaySample(configuration, exploration));
    const search = { ...exploration, ...this.#start, configuration, properties, deadline, sample };
    const evidence: DiagnosticEvidence[] = [];
    for (const [{ needs }, observer] of this.#observers) {
      if (!meets(needs, search)) continue;
      const conclusion = await deadline.run(() => observer.conclude(search));
      evidence.push('length' in conclusion ? { findings: conclusion } : conclusion);
    }
    return deadline.run(() => {
      const { model } = configuration;
      if (model.kind === 'system')
        evidence.push({ findings: model.findings?.(search.complete) ?? [] });
      this.#recorder?.evaluateOnStuttering(sample().executions);
      return {
        ...mergeEvidence(evidence),
        ...sample(),
        // A resumed search has not seen what ran before.
        ...(this.#recorder && !exploration.restored && { coverage: this.#recorder.coverage }),
        properties: markVacuous(search, this.#premises),
      };
    });
  }

  /** Adds the location and the remedy to an error that ended the search. */
  explain(error: unknown): unknown {
    let explained = error;
    // The name of a changed variable must take the place of the possible causes before `watchRoles` rewords them.
    for (const observer of [...this.#observers.values()].reverse())
      explained = observer.explain?.(explained) ?? explained;
    for (const kind of [NotPure, Asymmetry, NotShiftInvariant, InvalidValue])
      if (explained instanceof kind)
        explained.message = withFunctionSource(explained.message, this.configuration);
    return explained;
  }
}

/** A function that calls `watched` in the watched run of a purity test, and `usual` at other times. */
const ifWatched = <Fn extends AnyFunction>(watched: Fn, usual: Fn): Fn =>
  asWrapperOf(usual, (...args) => (isWatched() ? watched(...args) : usual(...args)));

function withWatchedRuns(original: Configuration, observers: readonly SearchObserver[]) {
  const hooks = observers.flatMap(({ wrapWatchedRuns }) => wrapWatchedRuns ?? []);
  if (hooks.length === 0) return original;
  return wrapUserFunctions(original, (property, predicate) => (name, fn) => {
    const watched = hooks.reduce((run, hook) => hook(property, predicate)(name, run), fn);
    return ifWatched(watched, fn);
  });
}

/** Installs the hooks of the observers. The listeners of a function are chosen once, and share one wrapper. */
function observed(original: Configuration, observers: readonly SearchObserver[]): Configuration {
  const wrap: Wrap = (name, fn, isHandler = false, role = '') => {
    const listeners = observers.flatMap(
      (one) => one.listenTo?.({ name, fn, isHandler, role }) ?? [],
    );
    const heard = asWrapperOf(fn, (...args) => {
      const outcome = fn(...args);
      for (const listener of listeners) listener(args, outcome);
      return outcome;
    });
    const all = observers.reduce(
      (run, one) => one.wrap?.(name, run, isHandler, role) ?? run,
      heard,
    );
    return ifWatched(fn, all);
  };
  const wrapped = { ...original, model: wrapModelFunctions(original.model, wrap) };
  return observers.reduce((inner, one) => one.instrument?.(inner) ?? inner, wrapped);
}
