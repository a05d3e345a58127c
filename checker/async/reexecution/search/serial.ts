/** Implements the property `serializable`: every interleaving must end with the same data as some serial execution of the tasks. */

import { ModelError } from '../../../language/errors.ts';
import { type Json, stringifyForm } from '../../../language/values/canonical.ts';
import { LIVE_FAULTS, type TaskSettings } from '../../tasks/settings.ts';
import type { Execution } from '../execution.ts';
import { withKeyTraits } from '../forms.ts';
import { isBeginning, ownerOf } from '../move.ts';
import type { Session } from '../session.ts';
import { hangIn } from './endings.ts';
import { type Evidence, Moment } from './evaluation.ts';
import { Divergence, type Guide, PrefixGuide, SavedGuide } from './guides.ts';
import { differences, differencesText, Mask, type Outcome } from './outcomes.ts';
import { ATTEMPTS, notRepeatable, takeMove } from './runner.ts';
import { type Choice, Schedules } from './schedules.ts';

/** The outcome after some of the tasks have run one after another. */
interface Stop {
  readonly order: readonly string[];
  readonly outcome: Outcome;
}

interface SerialExecution {
  readonly schedule: readonly string[];
  /** One before each task, and one at the end. An earlier one matches an execution in which the remaining tasks fail without any effect. */
  readonly stops: readonly Stop[];
}

/** A server's timestamp without fractions, which only a repetition in a later second shows to be generated. */
const WHOLE_SECOND = /\dT\d\d:\d\d:\d\d["+-]/;

/**
 * Decides `serializable`. It runs every schedule in which no two tasks overlap, and then repeats each with other random numbers, at a later
 * time and with advanced sequences. Whatever differs in the repetition is generated, which includes foreign keys and returned ids.
 */
export class SerialOutcomes {
  readonly #session: Session;
  readonly #settings: TaskSettings;
  readonly #ignore: readonly string[];
  readonly #mask: Mask;
  /** The masked outcomes, by their text. It is empty until `collect` has finished. */
  readonly #allowed = new Map<string, { readonly order: readonly string[]; readonly form: Json }>();
  #fakes: readonly string[] = [];

  constructor(session: Session, settings: TaskSettings, ignore: readonly string[]) {
    const fault = LIVE_FAULTS.find((name) => name !== 'delay' && settings[name] > 0);
    if (fault !== undefined)
      throw new ModelError(
        `serializable does not work with the fault ${fault}, which has no counterpart in a serial execution. Check that fault in another spec, with atEnd or invariant.`,
      );
    this.#session = session;
    this.#settings = settings;
    this.#ignore = ignore;
    this.#mask = new Mask(ignore);
  }

  /** What the verdict must say about the comparison. */
  get caveats(): readonly string[] {
    if (this.#allowed.size === 0) return [];
    const ignored = this.#mask.paths.join(', ') || 'nothing';
    const fakes = this.#fakes.join(', ');
    return [
      `The comparison with serial executions ignored ${ignored}.`,
      ...(fakes ? [`It saw no private fields or closures of ${fakes}.`] : []),
    ];
  }

  async collect(mustStop: () => boolean): Promise<void> {
    const schedules = new Schedules(this.#settings.preemptions);
    const executions: SerialExecution[] = [];
    while (schedules.size > 0) {
      if (mustStop()) return;
      executions.push(await this.#explore(schedules.take(), schedules));
    }
    const hasSeconds = executions.some(({ stops }) => WHOLE_SECOND.test(JSON.stringify(stops)));
    const pause = hasSeconds && this.#session.hasServers ? 1001 : 2;
    await new Promise((resolve) => setTimeout(resolve, pause));
    for (const { schedule, stops } of executions) {
      if (mustStop()) return;
      const repeated = await this.#run(new SavedGuide(schedule), true);
      for (const [at, { outcome }] of stops.entries())
        this.#mask.learn(outcome, repeated.stops[at]?.outcome ?? outcome);
    }
    for (const { order, outcome } of executions.flatMap(({ stops }) => stops)) {
      const form = this.#mask.apply(outcome);
      const text = stringifyForm(form);
      if (!this.#allowed.has(text)) this.#allowed.set(text, { order, form });
    }
  }

  /** Returns why the end of an execution is not serializable. */
  evaluate(execution: Execution, moment: Moment): Evidence | undefined {
    const actual = this.#mask.apply(outcomeOf(execution, moment));
    if (this.#allowed.has(stringifyForm(actual))) return undefined;
    const names = (form: Json) => Object.keys(Object(form)).sort().join();
    const [nearest] = Array.from(this.#allowed.values(), ({ order, form }) => ({
      order,
      all: differences(actual, form),
      hasOtherTasks: Number(names(form) !== names(actual)),
    })).sort((a, b) => a.hasOtherTasks - b.hasOtherTasks || a.all.length - b.all.length);
    if (nearest === undefined) return undefined;
    const order = nearest.order.join(', then ') || 'running no task';
    return {
      reason: `no serial order has this outcome. Compared with the nearest (${order}), ${differencesText(nearest.all)}`,
    };
  }

  async #explore(prefix: Choice | undefined, schedules: Schedules): Promise<SerialExecution> {
    for (let attempt = 1; ; attempt++)
      try {
        return await this.#run(new PrefixGuide(prefix, schedules), false);
      } catch (error) {
        if (!(error instanceof Divergence)) throw error;
        if (attempt === ATTEMPTS) throw notRepeatable(error.message);
      }
  }

  #run(guide: Guide, isVaried: boolean): Promise<SerialExecution> {
    const mode = { isLogged: false, isSilent: true, isSerial: true, isVaried };
    return this.#session.execute(mode, async (execution) => {
      if (isVaried) await execution.servers.advanceSequences();
      return this.#drive(execution, guide);
    });
  }

  async #drive(execution: Execution, guide: Guide): Promise<SerialExecution> {
    const { schedule, tasks } = execution;
    this.#fakes = Object.keys(execution.fakes.byName);
    const order: string[] = [];
    const stops: Stop[] = [];
    while (schedule.length < this.#settings.maxSteps * (tasks.length + 1)) {
      const moves = execution.moves();
      const move = guide.choose(moves, execution);
      if (move === undefined && hangIn(execution) !== undefined) break;
      if (move === undefined || isBeginning(move)) {
        const moment = await Moment.of(execution);
        this.#rejectUnknown(Object.keys(moment.view));
        stops.push({ order: [...order], outcome: outcomeOf(execution, moment) });
        if (move === undefined) return { schedule, stops };
        order.push(ownerOf(move));
      }
      await takeMove(move, execution);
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

/** A task that has failed is absent, like one that has not run. */
function outcomeOf({ tasks }: Execution, moment: Moment): Outcome {
  const world = Object.keys(moment.view).filter((name) => !tasks.some((one) => one.name === name));
  const results = tasks.flatMap(({ name, succeeded }) =>
    succeeded.map(([call]) => {
      const status: Json = Object(moment.form([name])[name]);
      return call === '' ? [name, status] : [`${name}.${call}`, Object(status)[call]];
    }),
  );
  const data = Object.entries(moment.form(world)).map(([name, form]) => [
    name,
    withKeyTraits(form, moment.view[name]),
  ]);
  return Object.fromEntries([...data, ...results]);
}
