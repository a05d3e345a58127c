import { Asymmetry, InvalidValue, NotPure, NotShiftInvariant } from '../../language/errors.ts';
import type { Finding } from '../../language/findings/finding.ts';
import type { ModelInstance } from '../../language/model/instance.ts';
import type { Configuration } from '../../language/spec/configuration.ts';
import type { Exploration } from '../engine/engine.ts';
import { type DiagnosticEvidence, mergeEvidence } from '../engine/evidence.ts';
import { skips } from '../engine/purposes.ts';
import type { CheckResult, PropertyResult, SearchOptions } from '../engine/result.ts';
import type { Deadline } from '../limits/deadline.ts';
import { setActivity } from '../limits/running-call.ts';
import type { ModelState } from '../semantics/transition-system.ts';
import { CoverageRecorder } from './coverage/recorder.ts';
import { withSource } from './error-source.ts';
import { type Examination, examine } from './examine.ts';
import { watchVariables } from './hidden-state/changed-variables.ts';
import { nameChangedVariables, watchHiddenState } from './hidden-state/watch.ts';
import { findDiscardedResults } from './model/discarded-results.ts';
import { findMisspeltWrites } from './model/misspelt-writes.ts';
import { sampleOf } from './model/sample.ts';
import { droppedByUnlimitedBudget } from './model/unlimited-breaks.ts';
import { type Premise, premisesOf } from './properties/premises.ts';
import { UndefinedResponses } from './properties/undefined-responses.ts';
import { partialWitnesses, trivialWitnesses } from './properties/vacuity.ts';
import { SearchMonitor } from './search-monitor.ts';

/** Runs all diagnostics for one search, and gathers their findings: before it starts, while it runs and after it ends. */
export class SearchDiagnosis {
  /** The declared properties are followed by a witness for each premise, a situation without which a property is vacuous. */
  readonly configuration: Configuration;
  readonly #premises: readonly Premise[];
  readonly #monitor: SearchMonitor;
  readonly #responses: UndefinedResponses;
  readonly #recorder = CoverageRecorder.create();
  readonly #hiddenState: ReturnType<typeof watchHiddenState> | undefined;
  readonly #outerVariables: ReturnType<typeof watchVariables> | undefined;

  constructor(configuration: Configuration, options: SearchOptions) {
    this.#monitor = new SearchMonitor(configuration);
    this.#responses = new UndefinedResponses(configuration.model);
    this.#premises = configuration.properties.flatMap(premisesOf);
    const witnesses = this.#premises.map(({ witness }) => witness);
    this.configuration = {
      ...configuration,
      properties: [...configuration.properties, ...witnesses],
    };
    const outerVariables = skips(options, 'hidden state')
      ? undefined
      : watchVariables(configuration);
    this.#hiddenState =
      outerVariables &&
      watchHiddenState(configuration, outerVariables.changes, options.round !== undefined);
    this.#outerVariables = outerVariables;
  }

  /** The configuration for the engine, with its functions wrapped for observation. */
  instrument(model: ModelInstance): Configuration {
    const watched = this.#monitor.instrument({
      ...this.configuration,
      model: this.#responses.instrument(model),
    });
    return this.#recorder?.instrument(watched) ?? watched;
  }

  /**
   * @returns the evidence, the replayed samples, and the results, in which `untested` says why a property is vacuous
   * @throws ModelError if the model is shown to be impure, or reads a field that cannot exist
   * @throws DeadlinePassed if the deadline passes during these checks
   */
  async conclude(
    exploration: Exploration,
    results: readonly PropertyResult[],
    deadline: Deadline,
  ): Promise<
    DiagnosticEvidence & Pick<CheckResult, 'properties' | 'coverage'> & Pick<Examination, 'samples'>
  > {
    setActivity('checking a sample of states');
    const roleFindings = await deadline.run(() => this.#monitor.roles.findings());
    const examination = await deadline.run(() => examine(this.configuration, exploration));
    await deadline.run(() => this.#recorder?.evaluateOnStuttering(examination.samples));
    const hiddenFindings = (await this.#hiddenState?.(exploration, deadline)) ?? [];
    // These calls come last, because they could set a changed variable back to its first value.
    const lostUpdates = await deadline.run(() => this.#findLostUpdates(examination.states));
    const { complete, restored } = exploration;
    const responses = complete ? await deadline.run(() => this.#responses.findings(!restored)) : [];
    const isPass = complete && results.every(({ status }) => status !== 'violated');
    const omissions = isPass ? await deadline.run(() => this.#findOmissions(exploration)) : [];
    const first = this.configuration.properties.length - this.#premises.length;
    const unreached = this.#premises.filter(
      (_, index) => exploration.decisions[first + index]?.kind === 'nothing',
    );
    const vacuityReason = (name: string) =>
      unreached.find(({ witness }) => witness.name === name)?.vacuityReason ??
      examination.vacuityReasons.get(name);
    return {
      ...mergeEvidence([
        examination,
        {
          findings: [
            ...lostUpdates,
            ...hiddenFindings,
            ...roleFindings,
            ...responses,
            ...omissions,
          ],
        },
        this.#monitor.evidence(this.configuration, exploration),
        trivialWitnesses(results),
        { findings: complete ? partialWitnesses(results) : [] },
      ]),
      samples: examination.samples,
      // A resumed search has not seen what ran before.
      ...(this.#recorder && !exploration.restored && { coverage: this.#recorder.coverage }),
      properties: results.map((result) => {
        const untested = result.status === 'holds' && vacuityReason(result.name);
        return untested ? { ...result, untested } : result;
      }),
    };
  }

  /** Adds the location and the remedy to an error that ended the search. */
  explain(error: unknown): unknown {
    if (this.#outerVariables) nameChangedVariables(error, this.#outerVariables.changes);
    const explained = this.#monitor.roles.explain(error);
    for (const kind of [NotPure, Asymmetry, NotShiftInvariant, InvalidValue])
      if (explained instanceof kind)
        explained.message = withSource(explained.message, this.configuration);
    return explained;
  }

  /** The behaviour of real connections that this model has met, and that the semantics leaves out. */
  #findOmissions({ hasOverflowed }: Exploration): readonly Finding[] {
    // Only a search on which a verdict rests watches the outer variables.
    const crossed = this.#outerVariables && this.#monitor.dials?.findings(this.configuration);
    return [
      ...(crossed ?? []),
      ...(hasOverflowed ? [droppedByUnlimitedBudget(this.configuration)] : []),
    ];
  }

  #findLostUpdates(states: readonly ModelState[]): readonly Finding[] {
    const functions = this.#outerVariables?.functions ?? [];
    const { model } = this.configuration;
    // Holds generates the actions of async code.
    const isAsync = model.kind === 'system' && model.isAsync;
    if (isAsync || functions.length === 0) return [];
    const sample = sampleOf(this.configuration, functions, states);
    // A field that seems never to be read may be there for a property that is not selected.
    const misspelt = this.configuration.unchecked?.length ? [] : findMisspeltWrites(sample);
    return [...findDiscardedResults(sample), ...misspelt];
  }
}
