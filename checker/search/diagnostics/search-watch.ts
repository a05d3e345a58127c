import type { Subject } from '../../language/model/subject.ts';
import { wrapModelFunctions } from '../../language/model/transform.ts';
import { withOnePerListener } from '../../language/property/predicates.ts';
import type { Property } from '../../language/property/property.ts';
import { wrapProperty } from '../../language/property/wrap-predicates.ts';
import type { Configuration } from '../../language/spec/configuration.ts';
import { markAsWrapper } from '../../language/values/wrappers.ts';
import type { Exploration } from '../engine/engine.ts';
import { type Evidence, joined, unless } from './evidence.ts';
import { HandlerEffects } from './model/handler-effects.ts';
import { KeptMessages } from './model/kept-messages.ts';
import { watchRoles } from './model/role-watch.ts';
import { UnusedEffects } from './model/unused-effects.ts';
import { OnePerWatch } from './properties/one-per.ts';
import { onePerCannotFail } from './properties/vacuity.ts';

type AnyFunction = (...given: never[]) => unknown;

/**
 * Observes the calls that a search makes to a protocol and its properties, for the diagnostics that must see every call, such as the one
 * for handlers that never have an effect.
 */
export class SearchWatch {
  /** By the name of a model function. */
  readonly #effects = new Map<string, UnusedEffects>();
  /** By the name of a property. */
  readonly #onePers = new Map<string, OnePerWatch>();
  readonly #handlers = new HandlerEffects();
  readonly #kept = new KeptMessages();
  readonly roles: ReturnType<typeof watchRoles>;

  constructor({ model }: Configuration) {
    this.roles = watchRoles(model);
  }

  /** The same configuration with its functions observed. */
  watching(configuration: Configuration): Configuration {
    const { model, properties } = configuration;
    if (model.kind === 'system') return configuration;
    return {
      ...configuration,
      model: wrapModelFunctions(model, (...given) => this.#watchedFunction(...given)),
      properties: properties.map((property) => this.#watchedProperty(property, configuration)),
    };
  }

  evidence(
    configuration: Configuration,
    { complete, prunedCounts: cuts, restored }: Exploration,
  ): Evidence {
    // A resumed search has not repeated all of the earlier calls.
    const hasSeenAll = complete && restored === undefined;
    const isSymmetric = configuration.model.symmetricValues.some(({ length }) => length > 1);
    const onePers = hasSeenAll ? [...this.#onePers].filter(([, { hasFacts }]) => hasFacts) : [];
    return joined([
      ...Array.from(this.#effects.values(), (effects) => effects.evidence(hasSeenAll)),
      hasSeenAll ? this.#handlers.evidence() : {},
      { findings: this.#kept.findings(configuration, cuts) },
      ...onePers.map(([name, watch]) =>
        unless(!watch.cannotFail(isSymmetric), onePerCannotFail(name)),
      ),
    ]);
  }

  #watchedFunction<Run extends AnyFunction>(
    name: string,
    run: Run,
    isHandler = false,
    role = '',
  ): Run {
    const effects = this.#effects.get(name) ?? new UnusedEffects(name);
    this.#effects.set(name, effects);
    return inPlaceOf(run, (...given) => {
      const outcome = effects.follow(() => this.roles.call(name, role, run, given));
      if (isHandler) this.#handlers.note(name, run, given[0], outcome);
      return outcome;
    });
  }

  /** Every predicate gets the world, or an object that contains it, as its last argument. */
  #watchedProperty(
    property: Property<Subject>,
    { model, environment }: Configuration,
  ): Property<Subject> {
    const { name } = property;
    const onePer = this.#onePers.get(name) ?? new OnePerWatch();
    this.#onePers.set(name, onePer);
    const forKeys = <Run extends AnyFunction>(run: Run) =>
      inPlaceOf(run, (...given) =>
        withOnePerListener(
          (...call) => onePer.note(given.at(-1), ...call),
          () => run(...given),
        ),
      );
    const forMessages = <Run extends AnyFunction>(run: Run) =>
      // The watched world has the type of the original.
      inPlaceOf(run, (...given) =>
        run(...given.slice(0, -1), this.#kept.watched(name, given.at(-1)) as never),
      );
    const watched = model.history === undefined ? property : wrapProperty(property, forKeys);
    return environment.ignored === 'kept' ? wrapProperty(watched, forMessages) : watched;
  }
}

/** Gives a wrapper the type of the function that it calls, and links it to that function for source locations. */
const inPlaceOf = <Run extends AnyFunction>(run: Run, wrapper: AnyFunction): Run =>
  // The wrapper takes and returns what the function does.
  markAsWrapper(wrapper, run) as Run;
