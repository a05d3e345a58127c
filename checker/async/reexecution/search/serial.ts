/** Implements the property `serializable`: every interleaving must end with the same data as some serial execution of the tasks. */

import { filterEntries } from '../../../language/collections.ts';
import { ModelError } from '../../../language/errors.ts';
import type { Finding } from '../../../language/findings/finding.ts';
import type { SerialOptions } from '../../../language/property/property.ts';
import { areEqualJson, type Json, stringifyJson } from '../../../language/values/canonical.ts';
import { sleep } from '../../servers/waiting.ts';
import { LIVE_FAULTS, type TaskSettings } from '../../tasks/settings.ts';
import { actorNameOf, isStart } from '../enabled-step.ts';
import type { Execution } from '../execution.ts';
import { withKeyMetadata } from '../serialise.ts';
import type { CheckSession } from '../session.ts';
import { waitsIn } from './built-in-checks.ts';
import { Excuses } from './excuses.ts';
import { ExecutionState, type PropertyEvidence } from './execution-state.ts';
import { diff, type FinalData, formatDiff, Mask } from './final-data.ts';
import { Divergence, type Policy, PrefixPolicy, ReplayPolicy } from './policies.ts';
import { ATTEMPTS, notRepeatable, takeStep } from './runner.ts';
import { type Choice, Schedules } from './schedules.ts';
import { commonIds, findDifferingIds, idsDiffer, type SharedIds, sharedIds } from './shared-ids.ts';
import { UntouchedTables } from './untouched-tables.ts';

/** The outcome after some of the tasks have run one after another. */
interface SerialPrefix {
  readonly order: readonly string[];
  readonly outcome: FinalData;
  /** The outcome with other generated values. */
  repeated?: FinalData;
}

interface MaskedOutcome {
  readonly order: readonly string[];
  readonly json: Json;
  /** The equal ids in each serial execution with this outcome. */
  readonly shared: readonly SharedIds[];
}

interface SerialExecution {
  readonly schedule: readonly string[];
  /** One before each task, and one at the end. An earlier one matches an execution in which the remaining tasks fail without any effect. */
  readonly prefixes: readonly SerialPrefix[];
}

/** A server's timestamp without fractions, which only a repetition in a later second shows to be generated. */
const WHOLE_SECOND = /\d[T ]\d\d:\d\d:\d\d(?!\.)/;

/**
 * Decides `serializable`. It runs every schedule in which no two tasks overlap, and then repeats each with other random numbers, at a later
 * time and with advanced sequences. Whatever differs in the repetition is generated and therefore masked, which includes foreign keys and
 * returned ids.
 */
export class SerialOutcomes {
  readonly #session: CheckSession;
  readonly #settings: TaskSettings;
  readonly #ignore: readonly string[];
  readonly #mask: Mask;
  readonly #excuses: Excuses;
  readonly #untouched = new UntouchedTables();
  /** Those of all serial executions. It is empty until `collect` has finished. */
  #prefixes: readonly SerialPrefix[] = [];
  /** Their masked outcomes, by their JSON string. */
  readonly #outcomes = new Map<string, MaskedOutcome>();
  /** The first places that had different ids, unlike in the serial executions. */
  #differingIds: string | undefined;
  #fakes: readonly string[] = [];

  constructor(session: CheckSession, settings: TaskSettings, options: SerialOptions) {
    const fault = LIVE_FAULTS.find((name) => name !== 'delay' && settings[name] > 0);
    if (fault !== undefined)
      throw new ModelError(
        `serializable does not work with the fault ${fault}, which has no counterpart in a serial execution. Check that fault in another spec, with atEnd or invariant.`,
      );
    this.#session = session;
    this.#settings = settings;
    this.#ignore = options.ignore;
    this.#mask = new Mask(options.ignore);
    this.#excuses = new Excuses(options);
  }

  /** The limitations of the comparison, which the verdict must state. */
  get caveats(): readonly string[] {
    if (this.#outcomes.size === 0) return [];
    const ignored = this.#mask.paths.join(', ') || 'nothing';
    const fakes = this.#fakes.join(', ');
    return [
      `The comparison with serial executions ignored ${ignored}.`,
      ...(fakes ? [`It saw no private fields or closures of ${fakes}.`] : []),
    ];
  }

  get findings(): readonly Finding[] {
    const pair = this.#differingIds;
    return [this.#hiddenChanges ?? [], pair === undefined ? [] : idsDiffer(pair)].flat();
  }

  /** The warning if the serial executions change data, but nothing that the comparison sees. */
  get #hiddenChanges(): Finding | undefined {
    const [initial = {}, ...later] = this.#prefixes.map(({ outcome }) =>
      this.#untouched.omit(outcome),
    );
    const changed = later
      .map((outcome) => filterEntries(outcome, ([name]) => name in initial))
      .filter((data) => !areEqualJson(data, initial));
    const isHidden = (data: FinalData) => this.#mask.hidesChanges(initial, data);
    if (changed.length === 0 || !changed.every(isHidden)) return undefined;
    return {
      code: 'all-changes-ignored',
      subject: 'serializable',
      seen: `Everything that the tasks write is generated or ignored: ${this.#mask.paths.join(', ')}.`,
      why: 'The comparison with serial executions can therefore miss a lost update.',
      remedy:
        'Check this data with atEnd. If only the results of the tasks matter, accept this warning.',
    };
  }

  async collect(mustStop: () => boolean): Promise<void> {
    const schedules = new Schedules(this.#settings.preemptions);
    const executions: SerialExecution[] = [];
    while (schedules.size > 0) {
      if (mustStop()) return;
      executions.push(await this.#explore(schedules.take(), schedules));
    }
    const { omit } = this.#untouched;
    const all = executions.flatMap(({ prefixes }) => prefixes);
    const hasSeconds = all.some(({ outcome }) => WHOLE_SECOND.test(JSON.stringify(omit(outcome))));
    await sleep(hasSeconds && this.#session.hasServers ? 1001 : 2);
    for (const { schedule, prefixes } of executions) {
      if (mustStop()) return;
      const repeated = await this.#run(new ReplayPolicy(schedule), true);
      for (const [index, prefix] of prefixes.entries()) {
        prefix.repeated = repeated.prefixes[index]?.outcome ?? prefix.outcome;
        this.#mask.learn(omit(prefix.outcome), omit(prefix.repeated));
      }
    }
    this.#prefixes = all;
    this.#maskOutcomes();
  }

  #maskOutcomes(): void {
    this.#outcomes.clear();
    for (const { order, outcome, repeated = outcome } of this.#prefixes) {
      const json = this.#mask.apply(this.#untouched.omit(outcome));
      const text = stringifyJson(json);
      const shared = commonIds(this.#sharedIds(outcome), this.#sharedIds(repeated));
      const first = this.#outcomes.get(text) ?? { order, json, shared: [] };
      this.#outcomes.set(text, { ...first, shared: [...first.shared, shared] });
    }
  }

  #sharedIds(outcome: FinalData): SharedIds {
    const world = Object.keys(this.#prefixes[0]?.outcome ?? {});
    return sharedIds(this.#untouched.omit(outcome), world, this.#mask);
  }

  /** Returns why the end of an execution is not serializable. */
  evaluate(execution: Execution, state: ExecutionState): PropertyEvidence | undefined {
    const reason = this.#excuses.describeUnexcused(execution);
    if (reason !== undefined) return { reason };
    const outcome = outcomeOf(execution, state, this.#excuses);
    if (this.#untouched.note(outcome)) this.#maskOutcomes();
    const actual = this.#mask.apply(this.#untouched.omit(outcome));
    const match = this.#outcomes.get(stringifyJson(actual));
    if (match !== undefined) {
      this.#differingIds ??= findDifferingIds(this.#sharedIds(outcome), match.shared);
      return undefined;
    }
    const names = (json: Json) => Object.keys(Object(json)).sort().join();
    const [nearest] = Array.from(this.#outcomes.values(), ({ order, json }) => ({
      order,
      all: diff(actual, json),
      hasOtherTasks: Number(names(json) !== names(actual)),
    })).sort((a, b) => a.hasOtherTasks - b.hasOtherTasks || a.all.length - b.all.length);
    if (nearest === undefined) return undefined;
    const order = nearest.order.join(', then ') || 'running no task';
    return {
      reason: `no serial order has this outcome. Compared with the nearest (${order}), ${formatDiff(nearest.all)}`,
    };
  }

  async #explore(prefix: Choice | undefined, schedules: Schedules): Promise<SerialExecution> {
    for (let attempt = 1; ; attempt++)
      try {
        return await this.#run(new PrefixPolicy(prefix, schedules), false);
      } catch (error) {
        if (!(error instanceof Divergence)) throw error;
        if (attempt === ATTEMPTS) throw notRepeatable(error.message);
      }
  }

  #run(policy: Policy, isPerturbed: boolean): Promise<SerialExecution> {
    const mode = { isLogged: false, isSilent: true, isSerial: true, isPerturbed };
    return this.#session.execute(mode, async (execution) => {
      if (isPerturbed) await execution.servers.advanceSequences();
      return this.#drive(execution, policy);
    });
  }

  async #drive(execution: Execution, policy: Policy): Promise<SerialExecution> {
    const { schedule, tasks } = execution;
    this.#fakes = Object.keys(execution.fakes.byName);
    const order: string[] = [];
    const prefixes: SerialPrefix[] = [];
    while (schedule.length < this.#settings.maxSteps * (tasks.length + 1)) {
      const steps = execution.enabledSteps();
      const step = policy.choose(steps, execution);
      if (step === undefined && waitsIn(execution).length > 0) break;
      if (step === undefined || isStart(step)) {
        const state = await ExecutionState.capture(execution);
        this.#rejectUnknown(Object.keys(state.byName));
        const outcome = outcomeOf(execution, state, this.#excuses);
        this.#excuses.noteSerial(execution);
        this.#untouched.note(outcome);
        prefixes.push({ order: [...order], outcome });
        if (step === undefined) return { schedule, prefixes };
        order.push(actorNameOf(step));
      }
      await takeStep(step, execution);
    }
    throw new ModelError(
      `serializable runs the tasks one after another, but in the order ${order.join(', ')}, the last one does not end. If tasks wait for each other, use atEnd instead.`,
    );
  }

  #rejectUnknown(names: readonly string[]): void {
    const isKnown = (path: string) =>
      names.some((name) => path.startsWith(`${name}.`) || path === name);
    const unknown = this.#ignore.find((path) => !isKnown(path));
    if (unknown !== undefined)
      throw new ModelError(
        `serializable: ignore has "${unknown}", which must begin with one of ${names.join(', ')}. Write a path such as db.jobs.attempts or ann.result.`,
      );
  }
}

/** A task that has failed or has an excused result is absent, like one that has not run. */
function outcomeOf({ tasks }: Execution, state: ExecutionState, excuses: Excuses): FinalData {
  const world = Object.keys(state.byName).filter(
    (name) => !tasks.some((task) => task.name === name),
  );
  const results = tasks.flatMap(({ name, succeeded }) =>
    succeeded.flatMap(([call, { result }]) => {
      if (excuses.hasResult(result)) return [];
      const status: Json = Object(state.serialise([name])[name]);
      return [call === '' ? [name, status] : [`${name}.${call}`, Object(status)[call]]];
    }),
  );
  const data = Object.entries(state.serialise(world)).map(([name, json]) => [
    name,
    withKeyMetadata(json, state.byName[name]),
  ]);
  return Object.fromEntries([...data, ...results]);
}
