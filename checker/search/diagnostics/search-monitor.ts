import { getOrCreate } from '../../language/collections.ts';
import type { Subject } from '../../language/model/subject.ts';
import { wrapModelFunctions } from '../../language/model/transform.ts';
import { onePerListener } from '../../language/property/predicates.ts';
import type { Property } from '../../language/property/property.ts';
import { wrapProperty } from '../../language/property/wrap-predicates.ts';
import type { Configuration } from '../../language/spec/configuration.ts';
import { type AnyFunction, asWrapperOf } from '../../language/values/wrappers.ts';
import type { Exploration } from '../engine/engine.ts';
import { type DiagnosticEvidence, mergeEvidence, reportUnless } from '../engine/evidence.ts';
import { watchAdversaryMisuse } from './model/adversary-misuse.ts';
import { CrossedDials } from './model/crossed-dials.ts';
import { HandlerEffects } from './model/handler-effects.ts';
import { IgnoredMessageMonitor } from './model/ignored-messages.ts';
import { InitialArrays } from './model/initial-array.ts';
import { watchRoles } from './model/role-watch.ts';
import { findUnspendableBudgets } from './model/unspendable-budgets.ts';
import { watchWrites } from './model/untorn-writes.ts';
import { UnusedEffects } from './model/unused-effects.ts';
import { watchAdversary } from './model/weak-adversary.ts';
import { OnePerMonitor } from './properties/one-per.ts';
import { onePerCannotFail } from './properties/vacuity.ts';

/**
 * Observes the calls that a search makes to a protocol and its properties, for the diagnostics that must see every call, such as the one
 * for handlers that never have an effect.
 */
export class SearchMonitor {
  /** The trackers of created but unused steps and messages, by the name of a model function. */
  readonly #effects = new Map<string, UnusedEffects>();
  /** The monitors of `onePer`, a uniqueness check on recorded events, by the name of a property. */
  readonly #onePerMonitors = new Map<string, OnePerMonitor>();
  readonly #handlers = new HandlerEffects();
  readonly #ignoredMessages = new IgnoredMessageMonitor();
  readonly #initialArrays = new InitialArrays();
  readonly dials: CrossedDials | undefined;
  readonly #adversary: ReturnType<typeof watchAdversary>;
  readonly #misuse: ReturnType<typeof watchAdversaryMisuse>;
  readonly #writes: ReturnType<typeof watchWrites>;
  readonly roles: ReturnType<typeof watchRoles>;

  constructor(configuration: Configuration) {
    const { model } = configuration;
    if (configuration.environment.connections.length > 0) this.dials = new CrossedDials();
    this.#writes = watchWrites(configuration);
    this.#adversary = watchAdversary(model);
    this.#misuse = watchAdversaryMisuse(model);
    this.roles = watchRoles(model);
  }

  /** The same configuration with its functions observed. */
  instrument(configuration: Configuration): Configuration {
    const { model, properties } = configuration;
    if (model.kind === 'system') return configuration;
    return {
      ...configuration,
      model: wrapModelFunctions(model, (...args) => this.#wrapFunction(...args)),
      properties: properties.map((property) => this.#wrapProperty(property, configuration)),
    };
  }

  /** The findings of this search, and those that it disproves for other scopes. */
  evidence(
    configuration: Configuration,
    { complete, prunedCounts: pruned, restored }: Exploration,
  ): DiagnosticEvidence {
    // A resumed search has not repeated all of the earlier calls.
    const hasAllCalls = complete && restored === undefined;
    const isSymmetric = configuration.model.symmetricValues.some(({ length }) => length > 1);
    const onePers = hasAllCalls
      ? [...this.#onePerMonitors].filter(([, { hasEvents }]) => hasEvents)
      : [];
    return mergeEvidence([
      ...Array.from(this.#effects.values(), (effects) => effects.evidence(hasAllCalls)),
      hasAllCalls ? this.#handlers.evidence(configuration.model) : {},
      complete ? this.#initialArrays.evidence() : {},
      (hasAllCalls && this.#adversary?.evidence()) || {},
      { findings: (complete && this.#misuse?.findings()) || [] },
      (hasAllCalls && this.#writes?.evidence()) || {},
      complete ? findUnspendableBudgets(configuration) : {},
      { findings: this.#ignoredMessages.findings(configuration, pruned) },
      ...onePers.map(([name, monitor]) =>
        reportUnless(!monitor.cannotFail(isSymmetric), onePerCannotFail(name)),
      ),
    ]);
  }

  #wrapFunction<Fn extends AnyFunction>(name: string, fn: Fn, isHandler = false, role = ''): Fn {
    const effects = getOrCreate(this.#effects, name, () => new UnusedEffects(name));
    const isInitial = name === `${role} initial`;
    return asWrapperOf(fn, (...args) => {
      const outcome = effects.track(() => this.roles.call(name, role, fn, args));
      if (isHandler) this.#adversary?.record(name, args[1]!);
      if (isHandler) this.#misuse?.record(role, fn, args, outcome);
      if (isHandler) this.#handlers.record(name, fn, args[0], outcome);
      this.#writes?.record(name, role, fn, args[0], outcome);
      if (isInitial) this.#initialArrays.recordInitial(role, fn, outcome);
      else this.#initialArrays.recordSteps(role, args[0], outcome);
      this.dials?.record(role, outcome, isHandler && args[1]?.['from']);
      return outcome;
    });
  }

  /** Every predicate gets the world, or an object that contains it, as its last argument. */
  #wrapProperty(
    property: Property<Subject>,
    { model, environment }: Configuration,
  ): Property<Subject> {
    const { name } = property;
    const onePer = getOrCreate(this.#onePerMonitors, name, () => new OnePerMonitor());
    const watchOnePer = <Fn extends AnyFunction>(fn: Fn) =>
      asWrapperOf(fn, (...args) =>
        onePerListener.with(
          (...call) => onePer.record(args.at(-1), ...call),
          () => fn(...args),
        ),
      );
    const watchInFlight = <Fn extends AnyFunction>(fn: Fn) =>
      // The watched world has the type of the original.
      asWrapperOf(fn, (...args) =>
        fn(...args.slice(0, -1), this.#ignoredMessages.watch(name, args.at(-1)) as never),
      );
    const watched = model.history === undefined ? property : wrapProperty(property, watchOnePer);
    return environment.ignored === 'kept' ? wrapProperty(watched, watchInFlight) : watched;
  }
}
