/**
 * Runs the tasks once against real servers or live fakes. The search repeatedly asks for the possible scheduling decisions (moves), and
 * takes one. An actor is a task or one of its concurrent requests.
 */

import type { Servers } from '../servers/contract.ts';
import type { LiveFault } from '../tasks/settings.ts';
import type { ExecutionEnvironment } from './execution-environment.ts';
import { FakeMoves } from './fake-moves.ts';
import type { LiveFakes } from './live-fakes.ts';
import {
  isBeginning,
  isNonFault,
  type Move,
  type NamedMove,
  nameMoves,
  type TaskActor,
} from './move.ts';
import type { MoveContext } from './move-context.ts';
import type { LiveProgram } from './program.ts';
import { ServerMoves } from './server-moves.ts';
import type { LoggedStep } from './step-log.ts';
import { Task } from './task.ts';
import { taskMoves } from './task-moves.ts';
import { TimerMoves } from './timer-moves.ts';

/** How often an abandoned task that keeps retrying gets more errors or timers. */
const UNWINDING_ROUNDS = 20;

/** One execution of a program: its tasks from their beginning, one move at a time. */
export class Execution implements MoveContext {
  readonly environment: ExecutionEnvironment;
  readonly servers: Servers<Task>;
  readonly fakes: LiveFakes;
  readonly tasks: Task[];
  readonly caveats = new Set<string>();
  readonly serverMoves = new ServerMoves(this);
  readonly timerMoves = new TimerMoves(this);
  /** The keys of the moves that were taken. */
  readonly schedule: string[] = [];
  current: TaskActor | undefined;
  /** The task to which code is attributed if its async context names none. */
  lastTask: Task | undefined;
  /** The responses of servers and fakes in the last step, without values (their `shape`). */
  observed: string[] = [];
  readonly #fakeMoves = new FakeMoves(this);
  readonly #budgets: Record<LiveFault, number>;
  /** Every incarnation, and those of them that the servers and fakes know to be gone. */
  readonly #incarnations: Task[];
  readonly #disconnected = new Set<Task>();
  #isOver = false;

  constructor(
    program: LiveProgram,
    environment: ExecutionEnvironment,
    servers: Servers<Task>,
    fakes: LiveFakes,
  ) {
    this.environment = environment;
    this.servers = servers;
    this.fakes = fakes;
    this.#budgets = { ...program.settings };
    const suffixes = program.settings.duplication === 0 ? [''] : ['', ' again'];
    const { connect } = fakes;
    this.tasks = suffixes.flatMap((suffix) =>
      Array.from(
        program.tasks,
        ([original, code]) =>
          new Task({ name: original + suffix, original, code, connect }, environment),
      ),
    );
    this.#incarnations = [...this.tasks];
  }

  hasBudget = (fault: LiveFault): boolean => this.#budgets[fault] > 0;

  observe = (shape: string): void => void this.observed.push(shape);

  switchTo(actor: TaskActor | undefined): void {
    this.current = actor;
    if (actor === undefined) return;
    actor.task.call = actor.call;
    this.lastTask = actor.task;
  }

  /** The moves that are possible now, with the faults last. It is empty at the end. */
  moves(): readonly NamedMove[] {
    const names = this.tasks.map(({ name }) => name);
    if (this.#isOver) return [];
    const choices = this.serverMoves.choices();
    if (choices.length > 0) return nameMoves(choices, names);
    const candidates = [
      ...taskMoves(this),
      ...this.serverMoves.moves(),
      ...this.#fakeMoves.moves(),
      ...this.timerMoves.moves(),
    ].filter(({ budget }) => budget === undefined || this.hasBudget(budget));
    const ready = this.environment.mode.isSerial ? this.#withoutOverlap(candidates) : candidates;
    // A restart may come at any time, so it does not keep the clock from moving.
    const running = ready.filter((move) => isNonFault(move) && move.budget === undefined);
    const timeMoves = running.length === 0 ? this.timerMoves.afterWaiting() : this.#pauses(running);
    const all = [...ready, ...timeMoves];
    return nameMoves(all.length === 0 || all.some(isNonFault) ? all : [this.#end(), ...all], names);
  }

  #withoutOverlap(moves: readonly Move[]): readonly Move[] {
    const direct = moves.filter(({ kind }) => kind !== 'fault' && kind !== 'deferral');
    const continuing = direct.filter((move) => !isBeginning(move));
    const isWaiting = this.tasks.some(({ unfinishedCalls }) => unfinishedCalls.length > 0);
    return isWaiting || continuing.length > 0 ? continuing : direct;
  }

  #pauses(running: readonly Move[]): readonly Move[] {
    if (!this.hasBudget('pause')) return [];
    const actors = running.flatMap(({ actor }) => (actor?.task.hasBegun ? actor : []));
    // All clocks move together, so it only matters to the reader who is paused.
    const actor = actors.find(({ task }) => task === this.current?.task) ?? actors[0];
    return actor === undefined ? [] : this.timerMoves.pauses(actor);
  }

  /** The alternative to faults that could still happen when all else is done. */
  #end(): Move {
    const take = () => {
      this.#isOver = true;
    };
    return { actor: undefined, kind: 'progress', variant: 'end', shape: '', take };
  }

  async take(move: NamedMove): Promise<void> {
    this.schedule.push(move.key);
    this.observed = [];
    if (move.budget !== undefined) this.#budgets[move.budget]--;
    if (move.actor !== undefined) move.actor.task.steps++;
    this.switchTo(move.actor);
    this.serverMoves.beginStep();
    this.#fakeMoves.beginStep();
    const { lines } = this.environment.log;
    const previous = lines.at(-1);
    await move.take();
    await this.settle();
    if (lines.at(-1) !== previous) noteMove(move, lines.at(-1));
    for (const task of this.tasks) if (task.isDown) await this.crash(task);
    this.serverMoves.endStep();
  }

  /** @param unwinds whether crashed tasks still get errors and immediates. Pools of real connections need that to recover. */
  async settle(unwinds = this.environment.hasServers): Promise<void> {
    const { environment, servers } = this;
    const fireTimer = this.timerMoves.automaticTimers(unwinds);
    const failCall = this.fakes.unwinder();
    const proceed = () =>
      environment.rejection === undefined && ((unwinds && failCall()) || fireTimer());
    do await environment.quiescence.reach(servers, proceed, this.lastTask?.name ?? 'The code');
    while ((await this.serverMoves.endExpiredWaits()) || (await this.timerMoves.updateServers()));
    if (environment.rejection !== undefined) throw environment.rejection;
    this.serverMoves.noteRequests();
  }

  async crash(task: Task): Promise<void> {
    if (this.#disconnected.has(task)) return;
    this.#disconnected.add(task);
    task.isDown = true;
    this.serverMoves.noteCrash(task);
    await this.servers.crash(task);
    this.fakes.notifyOfCrash(task);
    await this.settle();
    this.switchTo(undefined);
  }

  restart(task: Task): Task {
    const next = new Task(task.definition, this.environment, task);
    this.tasks[this.tasks.indexOf(task)] = next;
    this.#incarnations.push(next);
    return next;
  }

  /** Lets unfinished code unwind without any effect, so that the pools and locks that outlive this execution are free again. */
  async abandon(): Promise<void> {
    const all = this.#incarnations;
    const isUnfinished = () => all.some(({ unfinishedCalls }) => unfinishedCalls.length > 0);
    const hasRequests = this.servers.connections.some(
      (connection) => connection.pending ?? connection.queue[0],
    );
    if (!isUnfinished() && !hasRequests) return;
    this.servers.hold();
    this.switchTo(undefined);
    for (const task of all) task.isDown = true;
    for (let round = 0; round < UNWINDING_ROUNDS; round++) {
      this.environment.rejection = undefined;
      for (const task of all) await this.servers.crash(task);
      // The execution already has its result, or an error that this one would hide.
      await this.settle(true).catch(() => {});
      if (!isUnfinished() || !this.timerMoves.fireToUnwind(all)) return;
    }
  }
}

function noteMove({ actor, budget }: Move, line: LoggedStep | undefined): void {
  if (line === undefined) return;
  if (budget !== undefined) line.incident = `fault: ${budget}`;
  if (actor === undefined) return;
  const { task, call } = actor;
  line.call = call;
  line.isUnfinished = !task.isDown && task.unfinishedCalls.includes(call);
  if (task.failures.has(call)) line.incident ??= 'ends with an error';
}
