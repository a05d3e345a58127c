import type { Subject } from '../../../checker/language/model/subject.ts';
import { isLiveness, type Property } from '../../../checker/language/property/property.ts';
import type { Configuration } from '../../../checker/language/spec/configuration.ts';
import { ReferenceSearch } from '../../../checker/search/reference-engine/search.ts';
import {
  exceededBound,
  isDeadlock,
  transitionSystemOf,
} from '../../../checker/search/semantics/configured-system.ts';
import { reasonOf } from '../../../checker/search/semantics/evaluate-predicate.ts';
import type { StateView } from '../../../checker/search/semantics/state-view.ts';
import type {
  ModelState,
  TransitionSystem,
} from '../../../checker/search/semantics/transition-system.ts';
import { replayPath } from '../../../checker/search/trace/build-trace.ts';
import { lastStateOf, type ModelExecution } from '../../../checker/search/trace/execution.ts';
import { confirmLasso } from '../../../checker/search/trace/lasso.ts';
import { finalInput } from '../../../checker/search/trace/replay.ts';
import type { SearchPath } from '../../../checker/search/trace/trace.ts';
import { lowered } from '../reference/explorer.ts';
import { expectedOf } from '../reference/liveness.ts';
import { orbitsOf } from '../reference/orbits.ts';
import { formulaName } from './properties.ts';

/** Smaller models say little, and larger ones take the reference semantics too long. */
const MIN_STATES = 6;
const MAX_STATES = 70;

/** Liveness under rising numbers is decided on a model in which they wrap around at this value, which exceeds every window. */
const WRAP_AROUND = 5;

/** What a complete search must decide. A counterexample or witness of a safety property has a shortest length. */
export interface Verdict {
  readonly kind: 'found' | 'nothing' | 'undecided';
  readonly distance?: number;
}

/** The correct results for one model. It shares no code with the fast engine or its liveness algorithms. */
export class Oracle {
  /** The finished reference search of all states, or of one state for each shift of rising numbers. */
  readonly unreduced: ReferenceSearch;
  /** The verdict on each property, by name. A property is missing if its liveness graph is too large. */
  readonly verdicts = new Map<string, Verdict>();
  /** The targets of all steps and of the pruned ones, as properties see them. */
  readonly targets: readonly StateView[];
  readonly prunedTargets: readonly StateView[];
  readonly #configuration: Configuration;
  readonly #system: TransitionSystem;
  #reduced: ReferenceSearch | undefined;

  /** Returns undefined if the model is too small or too large, or starts beyond a bound. */
  static of(configuration: Configuration): Oracle | undefined {
    const system = cached(transitionSystemOf(configuration));
    if (system.initial.some((state) => exceededBound(configuration, state, system.view(state))))
      return undefined;
    const targets = new Set<ModelState>();
    const successors = (state: ModelState) => {
      for (const { target } of system.successors(state)) targets.add(target);
      return system.successors(state);
    };
    const search = searchOf(configuration, { ...system, successors }, system.key);
    return search && search.states >= MIN_STATES
      ? new Oracle(configuration, system, search, [...targets])
      : undefined;
  }

  private constructor(
    configuration: Configuration,
    system: TransitionSystem,
    search: ReferenceSearch,
    targets: readonly ModelState[],
  ) {
    this.#configuration = configuration;
    this.#system = system;
    this.unreduced = search;
    this.targets = targets.map(system.view);
    this.prunedTargets = targets
      .filter((state) => exceededBound(configuration, state, system.view(state)))
      .map(system.view);
    for (const [index, property] of configuration.properties.entries()) {
      const run = search.discoveries.get(index);
      if (isLiveness(property.kind)) this.#decideLiveness(property);
      else
        this.verdicts.set(
          property.name,
          run ? { kind: 'found', distance: run.steps.length } : { kind: 'nothing' },
        );
    }
  }

  #decideLiveness(property: Property<Subject>): void {
    if (property.kind === 'formula') return;
    const round = this.#configuration.rising ? WRAP_AROUND : 0;
    const status = expectedOf(this.#configuration, property, MAX_STATES, round, this.#system);
    if (status === undefined) return;
    const kind = ({ violated: 'found', holds: 'nothing', undecided: 'undecided' } as const)[status];
    this.verdicts.set(property.name, { kind });
    // If a bound prunes executions, a formula may be undecided where its equivalent holds.
    if (kind === 'found' || this.unreduced.prunedCounts.every((cut) => cut === 0))
      this.verdicts.set(formulaName(property.name), { kind });
  }

  /** The finished reference search of one state of each orbit. */
  get reduced(): ReferenceSearch {
    const configuration = { ...this.#configuration, properties: [] };
    // There are no more orbits than states.
    this.#reduced ??= searchOf(
      configuration,
      this.#system,
      byState(orbitsOf(configuration), this.#system.key),
    )!;
    return this.#reduced;
  }

  /** @throws ModelError if the path is not an execution of the model */
  replay(path: SearchPath): readonly ModelExecution[] {
    const system = this.#system;
    const starts = system.initial.map((start): ModelExecution => ({ system, start, steps: [] }));
    return replayPath(this.#configuration, path, starts);
  }

  /** Whether a path violates or witnesses a property. */
  confirms(property: Property<Subject>, path: SearchPath): boolean {
    const [configuration, system] = [this.#configuration, this.#system];
    return this.replay(path).some((run) => {
      if (isLiveness(property.kind))
        return (
          typeof confirmLasso(configuration, property, run, path.loop ?? path.steps.length) !==
          'string'
        );
      if (property.kind === 'deadlock-free' && !isDeadlock(system.successors(lastStateOf(run))))
        return false;
      const input = finalInput(run);
      const isPruned = exceededBound(configuration, lastStateOf(run), input.state) !== undefined;
      if (isPruned && !['invariant', 'step-invariant', 'refinement'].includes(property.kind))
        return false;
      return reasonOf(property, input) !== undefined;
    });
  }
}

/** Searches one state of each class; undefined if there are too many. */
function searchOf(
  configuration: Configuration,
  system: TransitionSystem,
  classOf: (state: ModelState) => string,
): ReferenceSearch | undefined {
  const shifted = byState((state) => classOf(lowered(configuration, state)), system.key);
  const search = new ReferenceSearch(
    configuration,
    configuration.rising ? shifted : classOf,
    system,
  );
  for (const _ of search.run()) if (search.states + search.frontier > MAX_STATES) return undefined;
  return search;
}

/** A transition system that computes everything once per state, since the searches and replays of one model share their states. */
function cached(system: TransitionSystem): TransitionSystem {
  const key = byState(
    (state) => system.key(state),
    (state) => state,
  );
  return {
    ...system,
    key,
    successors: byState((state) => system.successors(state), key),
    view: byState((state) => system.view(state), key),
    jsonOf: byState((state) => system.jsonOf(state), key),
  };
}

function byState<Result>(
  compute: (state: ModelState) => Result,
  keyOf: (state: ModelState) => unknown,
): (state: ModelState) => Result {
  const results = new Map<unknown, Result>();
  return (state) => {
    const key = keyOf(state);
    const result = results.get(key) ?? compute(state);
    results.set(key, result);
    return result;
  };
}
