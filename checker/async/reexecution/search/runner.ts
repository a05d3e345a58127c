/**
 * Drives single executions for the search over schedules: it takes moves until the end or a bound, and evaluates the properties along the
 * way.
 */

import { ModelError } from '../../../language/errors.ts';
import { type Finding, findingKey } from '../../../language/findings/finding.ts';
import { beginCall, endCall } from '../../../search/engine/limits/running-call.ts';
import type { Execution } from '../execution.ts';
import { Origins } from '../explanation/origins.ts';
import type { NamedMove } from '../move.ts';
import type { Session } from '../session.ts';
import { Sharing } from '../sharing.ts';
import type { Mode } from '../stage.ts';
import { Divergence, type Guide, SavedGuide } from './guides.ts';
import type { Decision, Judge } from './judge.ts';
import { Recorder, type Recording } from './recording.ts';

/** The options of one execution. */
export interface Purpose {
  readonly guide: Guide;
  readonly mode: Mode;
  /** Whether the state after each step is noted, for a trace. */
  readonly isRecorded: boolean;
  /** Whether the servers and the stacks are examined too, to explain a violation. */
  readonly isExplained?: boolean;
  isOpen(property: string): boolean;
  /** Receives a decision about an open property, and returns whether the execution should end there. */
  onDecision(decision: Decision, recording: Recording): boolean;
}

/** How often a schedule is repeated before its differences count: a cache of a driver may have been cold, or the server may have chosen. */
export const ATTEMPTS = 8;

/** Runs executions, evaluates the properties in them, and keeps what the verdict must say about all of them. */
export class Runner {
  readonly caveats = new Set<string>();
  readonly sharing = new Sharing();
  /** The tasks that exceeded the bound on their steps, and how often that happened. */
  readonly cutOff = new Set<string>();
  cuts = 0;
  /** The findings about timers that never fired before a response, by their keys. */
  readonly outrun = new Map<string, Finding>();
  /** The other findings of single executions, by their keys. */
  readonly findings = new Map<string, Finding>();
  /** Whether a task has made a request, and whether one has started a timer that fired. */
  hasRequests = false;
  hasTimers = false;
  readonly #session: Session;
  readonly #judge: Judge;
  readonly #mostSteps: number;

  constructor(session: Session, judge: Judge, mostSteps: number) {
    this.#session = session;
    this.#judge = judge;
    this.#mostSteps = mostSteps;
  }

  /** Runs one execution, and returns its moves, or how it has left its prefix. */
  async run(purpose: Purpose): Promise<readonly NamedMove[] | Divergence> {
    const origins = purpose.isExplained && this.#session.hasServers ? new Origins() : undefined;
    const mode = { ...purpose.mode, isTraced: purpose.isRecorded, sharing: this.sharing, origins };
    let schedule: readonly string[] = [];
    const moves = await this.#session.execute(mode, async (execution) => {
      schedule = execution.schedule;
      try {
        const drive = () => this.#drive(execution, purpose);
        return await (origins?.during(drive) ?? drive());
      } catch (error) {
        if (error instanceof Divergence) return error;
        throw error;
      } finally {
        for (const caveat of execution.caveats) this.caveats.add(caveat);
        for (const one of execution.fakes.findings) this.findings.set(findingKey(one), one);
      }
    });
    await this.#session.servers.learnSessionChanges(() => this.#repeat(schedule));
    return moves;
  }

  /** Runs the tasks to their end without evaluating anything. */
  #repeat(schedule: readonly string[]): Promise<void> {
    const guide = new SavedGuide(schedule);
    const mode = { isLogged: false, isSilent: true, sharing: this.sharing };
    return this.#session.execute(mode, async (execution) => {
      for (let left = schedule.length + this.#mostSteps; left > 0; left--) {
        const move = guide.choose(execution.moves(), execution);
        if (move === undefined) return;
        await takeMove(move, execution);
      }
    });
  }

  async #drive(execution: Execution, purpose: Purpose): Promise<readonly NamedMove[]> {
    const { guide, isOpen } = purpose;
    const recorder = new Recorder();
    const taken: NamedMove[] = [];
    const stopsAt = (decisions: readonly Decision[]) =>
      decisions.some(
        (one) => isOpen(one.name) && purpose.onDecision(one, recorder.recordingOf(execution)),
      );
    for (;;) {
      if (purpose.isRecorded) await recorder.note(execution);
      if (guide.isNew(execution) && stopsAt(await this.#judge.afterStep(execution, isOpen))) break;
      const moves = execution.moves();
      for (const one of execution.timerMoves.outrun()) this.outrun.set(findingKey(one), one);
      const move = guide.choose(moves, execution);
      if (moves.length === 0)
        stopsAt(await this.#judge.atEnd(execution, () => this.#session.release()));
      if (move === undefined || this.#isCutOff(move, execution)) break;
      taken.push(move);
      await this.#take(move, execution);
    }
    if (execution.stage.refusal !== undefined) throw execution.stage.refusal;
    return taken;
  }

  async #take(move: NamedMove, execution: Execution): Promise<void> {
    await takeMove(move, execution);
    this.hasRequests ||= execution.observed.length > 0;
    this.hasTimers ||= move.variant === 'timer';
  }

  /** Steps of the clock count for all tasks that are still active. */
  #isCutOff({ actor }: NamedMove, { tasks, schedule }: Execution): boolean {
    const isTooLong = schedule.length >= this.#mostSteps * (tasks.length + 1);
    const exceeding = isTooLong
      ? tasks.filter(({ isActive }) => isActive)
      : tasks.filter((task) => task === actor?.task && task.steps >= this.#mostSteps);
    if (exceeding.length === 0 && !isTooLong) return false;
    for (const { definition } of exceeding) this.cutOff.add(definition.original);
    this.cuts++;
    return true;
  }
}

/** Takes a move so that the supervisor of the command can name a task whose code never yields. */
export async function takeMove(move: NamedMove, execution: Execution): Promise<void> {
  const outer = beginCall(`Task ${(move.actor?.task ?? execution.lastTask)?.name}`);
  try {
    await execution.take(move);
  } finally {
    endCall(outer);
  }
}

export const notRepeatable = (difference: string): ModelError =>
  new ModelError(
    `the same schedule takes a different course when it is repeated. ${difference}\nEvery execution must begin in the same state. Look for a variable or a cache that outlives an execution, a connection that is never released, a fake created outside world: () => ({ … }), or a branch on a random value or the time from the server.`,
  );
