/**
 * Lists the enabled steps that concern half-open connections to real servers. A loss or a crash may close only the client's end. The server
 * then keeps the session's locks, and may still run the requests that were on their way, until its own end closes in a later step.
 */

import { addCount } from '../../language/collections.ts';
import { LIMITS } from '../../language/spec/async-limits.ts';
import { currentOwner } from '../runtime/live-context.ts';
import { builtIn } from '../runtime/shared.ts';
import { byAge } from '../servers/contract.ts';
import { shortenStatement, truncateLine } from '../tasks/step-text.ts';
import {
  type EnabledStep,
  isNonFault,
  markEquals,
  type NamedStep,
  type TaskActor,
} from './enabled-step.ts';
import type { Connection, StepContext } from './step-context.ts';
import type { Task } from './task.ts';

/** The server's end of a connection whose client has gone. */
interface ServerEnd {
  readonly connection: Connection;
  readonly actor: TaskActor;
  readonly cause: 'reset' | 'crash';
  /** How often each step of the code or the clock has been taken since. */
  readonly repetitions: Map<string, number>;
  /** The length of the schedule when its last request arrived. */
  arrivedAt?: number;
  /** Whether a living task has since used another connection to the same server, which shows that it can do without this one. */
  isReplaced?: boolean;
}

export class HalfOpenSteps {
  /** Whether the code of a crashed task has affected a living one, which separate processes cannot do. The execution then shows nothing. */
  isImpossible = false;
  readonly #context: StepContext;
  #ends: readonly ServerEnd[] = [];

  constructor(context: StepContext) {
    this.#context = context;
  }

  /** Resets the client's end of a connection. */
  async reset(connection: Connection, actor: TaskActor): Promise<void> {
    await this.#completeRequest(connection);
    this.#ends = [...this.#ends, { connection, actor, cause: 'reset', repetitions: new Map() }];
    connection.resetClientEnd(actor.task);
  }

  /** The crashes that the servers do not notice at once. Such a crash commutes with the steps of other tasks, so it comes before them. */
  crashes(): readonly EnabledStep[] {
    const { tasks, current, servers, hasBudget } = this.#context;
    if (!hasBudget('crash')) return [];
    return (current ? [current.task] : tasks).flatMap((task): readonly EnabledStep[] => {
      const connections = servers.connections.filter(
        (connection) => userOf(connection) === task && connection.canOutliveClient,
      );
      if (!task.isActive || connections.length === 0) return [];
      const actor = { task, call: '' };
      const take = () => this.#crash(actor, connections);
      return [{ actor, kind: 'fault', budget: 'crash', tag: 'unnoticed-crash', label: '', take }];
    });
  }

  /** The steps of the servers' ends. They count as preemptions only if one of the `others` could be taken instead. */
  enabled(others: readonly EnabledStep[]): readonly EnabledStep[] {
    const isIdle = !others.some((step) => isNonFault(step) && !step.endsDeferral);
    return markEquals(this.#ends.flatMap((end) => this.#stepsOf(end, isIdle)));
  }

  /** The steps that must come before anything else, because the code seems to poll for the end of a session, and would never finish. */
  overdue(): readonly EnabledStep[] {
    const end = this.#ends.find(({ connection, repetitions }) => {
      const limit = LIMITS.deadSessions[connection.holdsLocks ? 'withLocks' : 'withoutLocks'];
      return Math.max(...repetitions.values()) >= limit;
    });
    if (end === undefined) return [];
    this.#context.onLimit(LIMITS.deadSessions);
    return this.#stepsOf(end, true);
  }

  /** Whether time stands still, because the tasks may be waiting for a server's end to close, and only their drivers have timers. */
  get stopsClock(): boolean {
    const { tasks, environment, servers } = this.#context;
    const isAwaited = ({ connection, isReplaced }: ServerEnd) =>
      (connection.stallsClient && !isReplaced) ||
      servers.connections.some(({ pending }) => pending?.blockers.includes(connection));
    const sleeps = ({ isActive, host }: Task) =>
      isActive && [...host.timers.pending().keys()].some(environment.isUserTimer);
    return this.#ends.some(isAwaited) && !tasks.some(sleeps) && servers.nextDeadline === Infinity;
  }

  /** The time at which a server next ends one of these sessions, or its blocking command, by itself. */
  get nextExpiry(): number {
    return Math.min(...this.#ends.map(this.#expiryOf));
  }

  readonly #expiryOf = ({ connection }: ServerEnd): number =>
    this.#context.environment.start + (connection.expiry?.due ?? Infinity);

  /** Applies the timeouts that are due by `time`, each at its own moment, because the end of a session releases its locks. */
  async expireUntil(time: number): Promise<void> {
    const { environment } = this.#context;
    for (let due = this.nextExpiry; due <= time; due = this.nextExpiry) {
      const expired = this.#ends.filter((end) => this.#expiryOf(end) === due);
      environment.time = Math.max(environment.time, due);
      await this.#context.settle();
      for (const end of expired) await this.#expire(end);
      await this.#discardResponses();
    }
  }

  /** A blocking command that times out leaves its session open. */
  async #expire(end: ServerEnd): Promise<void> {
    const { pending, server, expiry } = end.connection;
    await end.connection.timeOut();
    if (pending?.response) return;
    this.#context.log(end.actor, () => `${server} ends the old session after its ${expiry?.name}`);
    await this.#close(end);
  }

  async endStep({ kind, key, label }: NamedStep): Promise<void> {
    for (const end of this.#ends) {
      if (kind === 'progress') addCount(end.repetitions, `${key} ${label}`);
      end.isReplaced ||= this.#context.servers.connections.some(
        ({ server, next }) => server === end.connection.server && next?.task?.isActive,
      );
    }
    await this.#discardResponses();
  }

  /** Closes all servers' ends, and discards their requests. */
  async closeAll(): Promise<void> {
    for (const { connection } of this.#ends) await connection.closeServerEnd();
    this.#ends = [];
  }

  /** Whether a driver prepares a statement first depends on its cache, which must not change the steps. */
  async #completeRequest(connection: Connection): Promise<void> {
    if (await connection.sendPreparation()) await this.#context.settle();
  }

  async #crash(actor: TaskActor, connections: readonly Connection[]): Promise<void> {
    const context = this.#context;
    const names = [...new Set(connections.map(({ server }) => server))].sort();
    context.log(actor, () => `crashes, unnoticed by ${names.join(' and ')}`);
    // Which connection of a pool a task gets varies.
    const sorted = connections.toSorted(
      (a, b) => labelOf(a).localeCompare(labelOf(b)) || byAge(a, b),
    );
    for (const original of sorted) {
      await this.#completeRequest(original);
      const connection = context.servers.keepServerEnd(original, actor.task);
      this.#ends = [...this.#ends, { connection, actor, cause: 'crash', repetitions: new Map() }];
    }
    await context.crash(actor.task);
  }

  #stepsOf(end: ServerEnd, isIdle: boolean): readonly EnabledStep[] {
    const context = this.#context;
    const { current } = context;
    const { connection, actor, arrivedAt } = end;
    const step = (tag: string, isFree: boolean, act: () => Promise<void>): EnabledStep => {
      const take = () => act().then(() => context.switchTo(current));
      return { actor, kind: isFree ? 'choice' : 'deferral', tag, label: labelOf(connection), take };
    };
    const close = step('session-ends', isIdle, () => {
      context.log(
        actor,
        () => `${connection.server} notices the ${end.cause}, and ends the session`,
      );
      return this.#close(end);
    });
    if (connection.next === undefined || !connection.hasEffectsToCome) return [close];
    const continuesPipeline = arrivedAt === context.schedule.length;
    const arrive = step('arrives', isIdle || continuesPipeline, () => this.#arrive(end));
    // Without locks or any effect, closing equals the fault that closes both ends at once.
    return connection.holdsLocks || arrivedAt !== undefined ? [arrive, close] : [arrive];
  }

  async #arrive(end: ServerEnd): Promise<void> {
    const { connection } = end;
    end.arrivedAt = this.#context.schedule.length;
    await connection.send();
    await this.#context.settle();
    if (!connection.pending?.response) this.#logRequest(end);
  }

  #logRequest({ connection: { pending, server }, actor, cause }: ServerEnd): void {
    if (pending === undefined) return;
    const { request, response } = pending;
    const outcome = response ? `runs ${truncateLine(response.text, 120)}`.trim() : 'waits';
    const text = `${shortenStatement(request.text)}, sent before the ${cause}, ${outcome}`;
    this.#context.observe(response?.signature ?? 'waits');
    this.#context.log(actor, () => text);
    const line = this.#context.environment.log.lines.at(-1);
    if (line === undefined) return;
    line.statement = { ...request, server, rows: undefined };
    line.problem = 'outlives its client';
  }

  /** An end that has neither requests nor locks left needs no step to close. */
  async #discardResponses(): Promise<void> {
    for (const end of this.#ends) {
      const { connection } = end;
      if (connection.hasStalledTask) this.#context.caveats.add(SHARES_CLIENT);
      if (connection.pending?.response) {
        this.#logRequest(end);
        connection.deliver();
        await this.#context.settle();
      }
      if (!connection.next && !connection.pending && !connection.holdsLocks) await this.#close(end);
    }
  }

  /** The code of a crashed task unwinds now. Another task resumes meanwhile only if it has waited for that code in memory. */
  async #close(end: ServerEnd): Promise<void> {
    const context = this.#context;
    const { current } = context;
    const { connection, actor } = end;
    this.#ends = this.#ends.filter((other) => other !== end);
    const before = () => {
      this.isImpossible ||= context.tasks.some((task) => task.isActive && task === currentOwner());
    };
    const hooks = connection.stallsClient ? builtIn?.('node:v8').promiseHooks : undefined;
    const stop = hooks?.createHook({ before });
    // Code without an owner now counts as the old client's, although no task is running.
    context.switchTo(actor);
    context.switchTo(undefined);
    try {
      await connection.closeServerEnd();
      await context.settle();
    } finally {
      stop?.();
    }
    context.switchTo(current);
    if (this.isImpossible) context.caveats.add(SHARES_CLIENT);
  }
}

const requestOf = ({ pending, queue }: Connection) => pending?.request ?? queue[0];

const userOf = (connection: Connection) => requestOf(connection)?.task ?? connection.lastTask;

const labelOf = (connection: Connection): string =>
  requestOf(connection)?.signature ?? connection.server;

const SHARES_CLIENT =
  'A task needed the connection of a crashed one, so it never raced with the old session. To explore that, create the client inside the task.';
