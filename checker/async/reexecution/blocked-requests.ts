/**
 * Tracks the requests that are blocked in a real server, and the ways in which their waits end: by the release of a lock, a deadlock, a
 * timeout or a lost connection. Where a server could do one thing or another, the search explores each as a step.
 */

import { byAge } from '../servers/contract.ts';
import { shortenStatement } from '../tasks/step-text.ts';
import { byLabel, type EnabledStep, markEquals, nameOf, type TaskActor } from './enabled-step.ts';
import type { RequestTracker } from './request-tracker.ts';
import type { Connection, StepContext } from './step-context.ts';
import type { Task } from './task.ts';

/** Gives the victim of a deadlock its error. */
type VictimHandler = (connection: Connection, actor: TaskActor) => Promise<void>;

export class BlockedRequests {
  /** Whether the last step has released a lock for which several statements waited, so that the server has chosen among them. */
  hasServerChosen = false;
  readonly #context: StepContext;
  readonly #requests: RequestTracker;
  /** Cancels the timeout of each blocking command. */
  readonly #timeouts = new Map<Connection, () => void>();
  readonly #expired: Connection[] = [];
  #waiters: readonly Connection[] = [];
  /** The abandoned statements that the server continues to run. */
  readonly #orphans = new Map<Connection, () => void>();

  constructor(context: StepContext, requests: RequestTracker) {
    this.#context = context;
    this.#requests = requests;
  }

  beginStep(): void {
    this.#waiters = this.#context.servers.connections.filter(
      ({ pending }) => pending?.response === undefined && pending?.blockers.length,
    );
  }

  endStep(): void {
    const waiters = this.#waiters;
    this.hasServerChosen = waiters.length > 1 && waiters.some(({ pending }) => pending?.response);
    if (this.hasServerChosen) this.#context.caveats.add(SERVER_CHOOSES);
    for (const connection of waiters) this.#logIfCommitted(connection);
    for (const [connection, logEnd] of this.#orphans)
      if (!connection.isAbandoned && this.#orphans.delete(connection)) logEnd();
    for (const [connection, cancel] of this.#timeouts) {
      if (connection.pending !== undefined && connection.pending.response === undefined) continue;
      cancel();
      this.#timeouts.delete(connection);
    }
  }

  /** A statement outside a transaction commits as soon as it gets its lock, so its writes appear in the step that has released the lock. */
  #logIfCommitted({ pending, isInTransaction }: Connection): void {
    const line = this.#context.environment.log.lines.at(-1);
    if (!line || !pending?.response || isInTransaction || pending.response.text.startsWith('✗'))
      return;
    const actor = this.#requests.actorOf(pending.request);
    if (actor) line.text += `, so the waiting statement of ${nameOf(actor)} takes effect too`;
  }

  startTimeout(connection: Connection, { host: { timers } }: Task): void {
    const timeout = connection.pending?.request.timeout ?? Infinity;
    if (timeout === Infinity) return;
    const id = timers.start('timeout', () => this.#expired.push(connection), timeout);
    this.#timeouts.set(connection, () => timers.stop(id));
  }

  /** Ends the blocking commands whose timers have fired, and returns whether there were any. */
  async endExpiredWaits(): Promise<boolean> {
    const expired = this.#expired.splice(0);
    for (const connection of expired)
      if (connection.pending && !connection.pending.response) await connection.timeOut();
    return expired.length > 0;
  }

  /** The choices that a server must make before anything else happens. */
  choices(onVictim: VictimHandler): readonly EnabledStep[] {
    const abandoned = this.#context.servers.connections.filter(
      (connection) => connection.isAbandoned && !this.#orphans.has(connection),
    );
    const steps =
      abandoned.length === 0
        ? this.#victims(onVictim)
        : abandoned.toSorted(byAge).flatMap((connection) => this.#choicesForAbandoned(connection));
    return markEquals(steps).toSorted(byLabel);
  }

  /** PostgreSQL notices that the client of a waiting statement has gone only if it is configured to check. */
  #choicesForAbandoned(connection: Connection): readonly EnabledStep[] {
    const request = connection.pending?.request;
    const actor = request && this.#requests.actorOf(request);
    if (request === undefined || actor === undefined) return [];
    const text = shortenStatement(request.text);
    const keepWaiting = () => {
      this.#context.log(actor, () => `has no connection any more, but ${text} still waits`);
      const logEnd = () => this.#context.log(actor, () => `the abandoned ${text} ends`);
      this.#orphans.set(connection, logEnd);
    };
    const choice = (tag: string, decide: () => unknown): EnabledStep => {
      const take = () => {
        this.#waiters = [];
        this.#context.switchTo(undefined);
        return decide();
      };
      return { actor, kind: 'choice', tag, label: request.signature, take };
    };
    return [
      { ...choice('aborted', () => connection.abort()), isDefault: true },
      choice('still-waiting', keepWaiting),
    ];
  }

  /** PostgreSQL would abort the transaction whose timer runs out first. Here each transaction in the cycle is tried. */
  #victims(onVictim: VictimHandler): readonly EnabledStep[] {
    const deadlocked = this.#context.servers.deadlocked().toSorted(byAge);
    return deadlocked.flatMap((connection): readonly EnabledStep[] => {
      const request = connection.pending?.request;
      const actor = request && this.#requests.actorOf(request);
      if (request === undefined || actor === undefined) return [];
      const take = async () => {
        this.#waiters = [];
        await connection.abortAsVictim();
        await this.#context.settle();
        await onVictim(connection, actor);
      };
      return [{ actor, kind: 'choice', tag: 'victim', label: request.signature, take }];
    });
  }
}

const SERVER_CHOOSES =
  'When several statements waited for one lock, PostgreSQL chose the next one, and only the choices that it made were explored.';
