/**
 * The child's side of a parallel search. It runs batches of schedules, and decides nothing: it flags each execution that has a verdict or
 * adds to its own evidence, and the search repeats that one.
 */

import type { Configuration } from '../../../language/spec/configuration.ts';
import { noteVariable } from '../../../language/values/secrets.ts';
import type { FilterParent } from '../../../search/engine/result.ts';
import { noteProgress } from '../../../search/limits/running-call.ts';
import { watchAllFiles } from '../../runtime/real-files.ts';
import type { TaskSettings } from '../../tasks/settings.ts';
import { sizeOf } from '../search/counts.ts';
import { ExecutionEvidence, intentionsOf, summaryOf } from '../search/evidence.ts';
import { Divergence, PrefixPolicy, warmUpPolicy } from '../search/policies.ts';
import { PropertyEvaluator } from '../search/property-evaluator.ts';
import { ATTEMPTS, Runner } from '../search/runner.ts';
import { type Choice, type Prefix, pathTo, Schedules } from '../search/schedules.ts';
import { admitObservation } from '../search/unscheduled-calls.ts';
import { type ClockUse, clockUseOf } from '../search/wait-survey.ts';
import type { CheckSession } from '../session.ts';
import {
  decodeMessage,
  encodeMessage,
  type FilterResult,
  type Lessons,
  pack,
  type ScheduleBatch,
  unpack,
} from './batches.ts';

export class Filter {
  readonly #session: CheckSession;
  readonly #configuration: Configuration;
  readonly #settings: TaskSettings;
  /** The lengths of waits for which it has warmed up. */
  readonly #warmedUp = new Set<string>();

  constructor(session: CheckSession, configuration: Configuration, settings: TaskSettings) {
    this.#session = session;
    this.#configuration = configuration;
    this.#settings = settings;
  }

  /** Runs batches until its process is ended. */
  async serve({ nextBatch, findDifferentInput }: FilterParent): Promise<never> {
    watchAllFiles(true);
    let current: { readonly round: number; readonly runner: Runner | undefined } | undefined;
    for (let reply: string | undefined; ; ) {
      const batch = await this.#session.idleUntil(nextBatch(reply));
      const { round, lessons, prefixes } = decodeMessage<ScheduleBatch>(batch);
      if (current?.round !== round)
        current = {
          round,
          runner: adoptInputs(lessons, findDifferentInput) ? this.#newRunner(lessons) : undefined,
        };
      const results: FilterResult[] = [];
      for (const prefix of unpack(prefixes)) {
        noteProgress();
        const result = current.runner && this.#filter(prefix, current.runner, lessons);
        results.push((await result?.catch(() => undefined)) ?? { kind: 'failed' });
      }
      reply = encodeMessage(results);
    }
  }

  #newRunner({ expected, changes }: Lessons): Runner {
    const { properties, unchecked } = this.#configuration;
    const evidence = new ExecutionEvidence(intentionsOf(this.#configuration, this.#session));
    evidence.outcomes.expect(expected);
    const evaluator = new PropertyEvaluator(properties, evidence, undefined, unchecked);
    return Object.assign(new Runner(this.#session, evaluator, this.#settings.maxSteps), {
      changes,
    });
  }

  /** The search has begun with the same execution, and has so filled the caches of its modules. */
  async #warmUp(prefix: Prefix, lessons: Lessons): Promise<void> {
    const waits = prefix?.level?.waits ?? 'short';
    if (this.#warmedUp.has(waits)) return;
    this.#warmedUp.add(waits);
    await this.#newRunner(lessons).run({
      policy: warmUpPolicy(waits),
      isRecorded: false,
      isUndecided: () => true,
      mode: { isLogged: false, isSilent: true, isWarmUp: true },
      onVerdict: () => false,
    });
  }

  async #filter(prefix: Prefix, runner: Runner, lessons: Lessons): Promise<FilterResult> {
    await this.#warmUp(prefix, lessons);
    const { network } = this.#session;
    const schedules = new Schedules(this.#settings.preemptions);
    const queued = new Map<Choice, boolean>();
    schedules.isEndless = lessons.isEndless;
    if (!lessons.holdsWaits) schedules.releaseWaits();
    schedules.onQueue = (choice, isWait) => queued.set(choice, isWait);
    runner.prunedCount = 0;
    const prunedBefore = network?.pruned ?? 0;
    const summary = summaryOf(runner.evidence, network);
    // Other schedules share the earlier choices, so only the search may change them.
    const hasChangedShared = watchChanges(pathTo(prefix?.previous));
    const { steps, last, clock, verdicts } = await run(prefix, schedules, runner, lessons);
    const isNews = admitObservation(runner) || summary !== summaryOf(runner.evidence, network);
    if (isNews || verdicts.length > 0 || hasChangedShared()) return { kind: 'flagged', verdicts };
    const { previous: _, signature: __, ...marks } = { ...prefix };
    const pruned = {
      preemptions: schedules.pruned,
      network: (network?.pruned ?? 0) - prunedBefore,
      steps: runner.prunedCount,
    };
    return {
      kind: 'plain',
      size: sizeOf(steps),
      pruned,
      clock,
      choices: pack(
        [clock?.outcome === undefined ? undefined : last, ...queued.keys()],
        pathTo(prefix),
      ),
      areWaits: [...queued.values()],
      marks,
    };
  }
}

/** @throws Divergence if the prefix cannot be repeated */
async function run(prefix: Prefix, schedules: Schedules, runner: Runner, lessons: Lessons) {
  const verdicts: string[] = [];
  let clock: ClockUse | undefined;
  for (let attempt = 1; ; attempt++) {
    const policy = new PrefixPolicy(prefix, schedules);
    const steps = await runner.run({
      policy,
      isRecorded: false,
      isUndecided: (name) => !lessons.decided.includes(name) && !verdicts.includes(name),
      mode: { isLogged: false, isSilent: true, choices: runner.evidence.randomChoices },
      onVerdict: ({ name, kind }) => {
        verdicts.push(name);
        return kind === 'invariant';
      },
      onEnd: async (execution) => {
        runner.evidence.hasShortWaits ||= execution.environment.network?.hasShortWaits === true;
        runner.evidence.hasTwoIds ||= execution.hasTwoIds;
        clock = await clockUseOf(execution, lessons.needsOutcomes);
      },
    });
    if (!(steps instanceof Divergence)) return { steps, last: policy.last, clock, verdicts };
    if (attempt === ATTEMPTS) throw steps;
  }
}

/** Reads what the search has read, and returns whether it is the same here. */
function adoptInputs(
  { inputs, variables }: Lessons,
  findDifferentInput: FilterParent['findDifferentInput'],
): boolean {
  for (const name of variables) noteVariable(name, process.env[name]);
  return findDifferentInput(inputs) === undefined;
}

/** Returns a test for whether a field of one of these choices has changed. */
function watchChanges(choices: readonly Choice[]): () => boolean {
  const copies = choices.map((choice) => [choice, { ...choice }] as const);
  return () =>
    copies.some(([choice, copy]) =>
      Object.entries(choice).some(([name, value]) => Reflect.get(copy, name) !== value),
    );
}
