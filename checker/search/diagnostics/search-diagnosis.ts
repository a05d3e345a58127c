import type { ModelInstance } from '../../language/model/instance.ts';
import type { Configuration } from '../../language/spec/configuration.ts';
import type { Exploration } from '../engine/engine.ts';
import type { Deadline } from '../engine/limits/deadline.ts';
import { nowIn } from '../engine/limits/running-call.ts';
import type { CheckResult, PropertyResult, SearchOptions } from '../engine/result.ts';
import { CoverageRecorder } from './coverage/recorder.ts';
import { type Evidence, joined } from './evidence.ts';
import { type Examination, examine } from './examine.ts';
import { watchHiddenState } from './hidden-state/watch.ts';
import { type Premise, premisesOf } from './properties/premises.ts';
import { trivialWitnesses } from './properties/vacuity.ts';
import { SearchWatch } from './search-watch.ts';

/** Gathers the evidence of one search: before it starts, while it runs and after it has ended. */
export class SearchDiagnosis {
  /** The declared properties are followed by a witness for each premise. */
  readonly configuration: Configuration;
  readonly #premises: readonly Premise[];
  readonly #watch = new SearchWatch();
  readonly #recorder = CoverageRecorder.create();
  readonly #hiddenState: ReturnType<typeof watchHiddenState> | undefined;

  constructor(configuration: Configuration, { watchesHiddenState, round }: SearchOptions) {
    this.#premises = configuration.properties.flatMap(premisesOf);
    const witnesses = this.#premises.map(({ witness }) => witness);
    this.configuration = {
      ...configuration,
      properties: [...configuration.properties, ...witnesses],
    };
    this.#hiddenState = watchesHiddenState
      ? watchHiddenState(configuration, round !== undefined)
      : undefined;
  }

  /** The configuration for the engine. Its functions are observed. */
  watching(model: ModelInstance): Configuration {
    const watched = this.#watch.watching({ ...this.configuration, model });
    return this.#recorder?.watching(watched) ?? watched;
  }

  /**
   * @returns the evidence, the replayed samples, and the results with the vacuous ones marked
   * @throws ModelError if the model is shown to be impure, or reads a field that cannot exist
   * @throws DeadlinePassed if the deadline cuts these checks off
   */
  async conclude(
    exploration: Exploration,
    results: readonly PropertyResult[],
    deadline: Deadline,
  ): Promise<
    Evidence & Pick<CheckResult, 'properties' | 'coverage'> & Pick<Examination, 'samples'>
  > {
    nowIn('checking a sample of states');
    const examined = await deadline.run(() => examine(this.configuration, exploration));
    await deadline.run(() => this.#recorder?.stutter(examined.samples));
    const hidden = (await this.#hiddenState?.(exploration, deadline)) ?? [];
    const first = this.configuration.properties.length - this.#premises.length;
    const missing = this.#premises.filter(
      (_, at) => exploration.decisions[first + at]?.kind === 'nothing',
    );
    const whyVacuous = (name: string) =>
      missing.find(({ witness }) => witness.name === name)?.otherwise ??
      (examined.constantProperties.includes(name) ? 'it reads nothing of the state' : undefined);
    return {
      ...joined([
        examined,
        { findings: hidden },
        this.#watch.evidence(this.configuration, exploration),
        trivialWitnesses(results),
      ]),
      samples: examined.samples,
      // A resumed search has not seen what ran before.
      ...(this.#recorder && !exploration.restored && { coverage: this.#recorder.coverage }),
      properties: results.map((result) => {
        const untested = result.status === 'holds' && whyVacuous(result.name);
        return untested ? { ...result, untested } : result;
      }),
    };
  }
}
