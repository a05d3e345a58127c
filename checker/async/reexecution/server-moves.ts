/**
 * Lists the steps that concern real servers: when a request is sent, when a response or message arrives, and which
 * transaction a deadlock aborts. A `label` is a description without values, which is equal in every repetition. An actor is a task or one
 * of its concurrent requests. A deferral delays a commit or a response without a fault.
 */

import { ModelError } from '../../language/errors.ts';
import type { Response, ServerConnection, ServerRequest } from '../servers/contract.ts';
import { abandonedRequestWarning } from '../servers/sessions/findings.ts';
import { inCall, shortenStatement, truncateLine } from '../tasks/step-text.ts';
import { findIssuingTask } from './issuing-task.ts';
import {
  type NextStep,
  RESPONSE_FAULT_TEXTS,
  RESPONSE_FAULTS,
  type ResponseFault,
  responseFaultSteps,
  type TaskActor,
} from './move.ts';
import type { StepContext } from './move-context.ts';
import { type LoggedStep, WAITS } from './step-log.ts';
import type { Task } from './task.ts';

/** Drivers reconnect within this many milliseconds, during which the other tasks would not stand still. */
const RECONNECT = 250;

/** The steps in which requests reach real servers, and responses and messages reach their clients. */
export class ServerSteps {
  /** Whether the last step has released a lock for which several statements waited, so that the server has chosen among them. */
  hasServerChosen = false;
  readonly #context: StepContext;
  readonly #actors = new WeakMap<ServerRequest<Task>, TaskActor>();
  /** Cancels the timeout of each blocking command. */
  readonly #timeouts = new Map<ServerConnection<Task>, () => void>();
  readonly #expired: ServerConnection<Task>[] = [];
  #waiters: readonly ServerConnection<Task>[] = [];
  /** The connection whose commit or response the last step has deferred. */
  #justDeferred: ServerConnection<Task> | undefined;
  /** The requests whose responses are late only so that a message can overtake them. */
  readonly #awaitingMessage = new Set<ServerRequest<Task>>();
  /** The abandoned statements that the server continues to run. */
  readonly #lingering = new Map<ServerConnection<Task>, () => void>();
  /** The lines about each connection's present statement. */
  readonly #lines = new Map<ServerConnection<Task>, readonly LoggedStep[]>();

  constructor(context: StepContext) {
    this.#context = context;
  }

  beginStep(): void {
    this.#justDeferred = undefined;
    this.#waiters = this.#context.servers.connections.filter(
      ({ pending }) => pending?.response === undefined && pending?.blockers.length,
    );
  }

  endStep(): void {
    const waiters = this.#waiters;
    this.hasServerChosen = waiters.length > 1 && waiters.some(({ pending }) => pending?.response);
    if (this.hasServerChosen) this.#context.caveats.add(SERVER_CHOOSES);
    for (const [connection, logEnd] of this.#lingering)
      if (!connection.isAbandoned && this.#lingering.delete(connection)) logEnd();
    for (const [connection, cancel] of this.#timeouts) {
      if (connection.pending !== undefined && connection.pending.response === undefined) continue;
      cancel();
      this.#timeouts.delete(connection);
    }
  }

  /** Ends the blocking commands whose timers have fired, and returns whether there were any. */
  async endExpiredWaits(): Promise<boolean> {
    const expired = this.#expired.splice(0);
    for (const connection of expired)
      if (connection.pending && !connection.pending.response) await connection.timeOut();
    return expired.length > 0;
  }

  /** Attributes new requests to the running calls. @throws ModelError if tasks that may crash turn out to share a client */
  noteRequests(): void {
    const { servers, current } = this.#context;
    for (const connection of servers.connections) {
      const { queue, server } = connection;
      const names = new Set(queue.flatMap(({ task }) => (task && !task.isDown ? task.name : [])));
      if (names.size > 1) {
        this.#noteSharing(`share a connection to ${server}`);
        this.#noteQueue(connection);
      }
      for (const request of queue) {
        const { task } = request;
        if (task === undefined || this.#actors.has(request)) continue;
        this.#actors.set(request, { task, call: task.call });
        if (current === undefined || current.task === task || task.isDown) continue;
        this.#noteSharing('wait for each other in memory, for example in a pool');
        this.#context.environment.mode.sharing?.note(server, false);
      }
    }
  }

  #noteQueue(shared: ServerConnection<Task>): void {
    const { servers, environment } = this.#context;
    const isOther = (candidate: ServerConnection<Task>) =>
      candidate !== shared &&
      candidate.server === shared.server &&
      candidate.user?.environment === environment;
    environment.mode.sharing?.note(shared.server, servers.connections.some(isOther));
  }

  /** A crash keeps the task's connections for its next incarnation, so their statements cannot continue. */
  noteCrash(task: Task): void {
    if (!this.#context.hasBudget('restart')) return;
    for (const connection of this.#context.servers.connections) {
      const request = connection.pending?.request;
      if (request?.task === task && connection.waitsToCommit && !connection.isAbandoned)
        connection.warn(abandonedRequestWarning(request, 'crashed while it waited for a lock in'));
    }
  }

  #noteSharing(reason: string): void {
    if (this.#context.hasBudget('crash'))
      throw new ModelError(
        `a task cannot crash alone, because the tasks ${reason}. Give each task its own clients, or make the tasks requests of one server.`,
      );
    this.#context.caveats.add(`The tasks ${reason}, so the verdict is about a single process.`);
  }

  /** The choices that a server must make before anything else happens. */
  choices(): readonly NextStep[] {
    const abandoned = this.#context.servers.connections.filter(
      (candidate) => candidate.isAbandoned && !this.#lingering.has(candidate),
    );
    if (abandoned.length === 0) return this.#victims();
    return abandoned.flatMap((candidate) => this.#choicesForAbandoned(candidate)).toSorted(byLabel);
  }

  /** PostgreSQL notices that the client of a waiting statement has gone only if it is configured to check. */
  #choicesForAbandoned(connection: ServerConnection<Task>): readonly NextStep[] {
    const request = connection.pending?.request;
    const actor = request && this.#actorOf(request);
    if (request === undefined || actor === undefined) return [];
    const text = shortenStatement(request.text);
    const linger = () => {
      this.#log(actor, `has no connection any more, but ${text} still waits`);
      this.#lingering.set(connection, () => this.#log(actor, `the abandoned ${text} ends`));
    };
    const choice = (tag: string, decide: () => unknown): NextStep => {
      const take = () => {
        this.#waiters = [];
        this.#context.switchTo(undefined);
        return decide();
      };
      return { actor, kind: 'choice', tag, label: request.signature, take };
    };
    return [
      { ...choice('aborted', () => connection.abort()), isDefault: true },
      choice('still-waiting', linger),
    ];
  }

  /** PostgreSQL would abort the transaction whose timer runs out first. Here each member of the cycle is tried. */
  #victims(): readonly NextStep[] {
    const steps = this.#context.servers.deadlocked().flatMap((connection): readonly NextStep[] => {
      const request = connection.pending?.request;
      const actor = request && this.#actorOf(request);
      if (request === undefined || actor === undefined) return [];
      const take = async () => {
        this.#waiters = [];
        await connection.abortAsVictim();
        await this.#context.settle();
        await this.#arrive(connection, actor, 'is the victim of a deadlock');
      };
      return [{ actor, kind: 'choice', tag: 'victim', label: request.signature, take }];
    });
    return steps.toSorted(byLabel);
  }

  /** Which connection of a pool a task gets varies, so the steps are ordered by their statements. */
  steps(): readonly NextStep[] {
    return this.#context.servers.connections
      .flatMap((candidate) => [
        ...this.#sendSteps(candidate),
        ...this.#responseSteps(candidate),
        ...this.#messageSteps(candidate),
      ])
      .toSorted(byLabel);
  }

  #sendSteps(connection: ServerConnection<Task>): readonly NextStep[] {
    const { next: request, canDeferCommit, hasDeferredCommit } = connection;
    const actor = request && this.#actorOf(request);
    if (request === undefined || actor === undefined) return [];
    const label = request.signature;
    const send = async (fault?: ResponseFault, isDeferred = false) => {
      if (!hasDeferredCommit) this.#lines.delete(connection);
      await connection.send(isDeferred);
      await this.#context.settle();
      // A driver that prepares a statement first sends its parameters in a second request.
      const { text } = connection.pending?.request ?? request;
      await this.#arrive(connection, actor, shortenStatement(text), fault, request);
      if (isDeferred) this.#justDeferred = connection;
    };
    const lose = () => {
      this.#log(actor, `${shortenStatement(request.text)} is lost`);
      return this.#drop(connection, actor.task);
    };
    const endsDeferral = hasDeferredCommit && connection === this.#justDeferred;
    const direct: NextStep = { actor, label, kind: 'progress', endsDeferral, take: send };
    const steps: NextStep[] = [
      direct,
      ...responseFaultSteps(actor, label, RESPONSE_FAULTS.filter(this.#context.hasBudget), send),
      { actor, label, kind: 'fault', budget: 'loss', tag: 'lost', take: lose },
    ];
    const defer = () => send(undefined, true);
    if (canDeferCommit && this.#hasConcurrentWork(actor, connection))
      steps.push({ actor, label, kind: 'deferral', tag: 'uncommitted', take: defer });
    const mayBeLate = this.#context.environment.mode.sharing?.allowsLate(connection.server);
    const delayedStep =
      mayBeLate && this.#hasConcurrentWork(actor, connection) ? undefined : direct;
    const delay = async () => {
      await send('delay');
      if (!connection.pending?.response) return;
      if (delayedStep) this.#awaitingMessage.add(request);
      else this.#justDeferred = connection;
    };
    return [
      ...steps,
      { actor, label, kind: 'deferral', tag: 'overtaken', delayedStep, take: delay },
    ];
  }

  /** Whether any other statement could run before this one commits. */
  #hasConcurrentWork({ task }: TaskActor, connection: ServerConnection<Task>): boolean {
    const { tasks, servers } = this.#context;
    return (
      tasks.some((other) => other !== task && (other.isActive || other.status.at === 'running')) ||
      task.idleCalls.length + task.unfinishedCalls.length > 1 ||
      (this.#context.hasBudget('duplication') && tasks.some(({ hasStarted }) => !hasStarted)) ||
      servers.connections.some((other) => other !== connection && (other.next ?? other.pending))
    );
  }

  #responseSteps(connection: ServerConnection<Task>): readonly NextStep[] {
    const { request, response } = connection.pending ?? {};
    const actor = request && this.#actorOf(request);
    if (!request || !actor || !response || actor.task.isDown) return [];
    const label = `the response to ${request.signature}`;
    const endsDeferral = connection === this.#justDeferred || this.#awaitingMessage.has(request);
    const take = (fault?: ResponseFault) => this.#arrive(connection, actor, 'resumes', fault);
    return [
      { actor, label, kind: 'progress', endsDeferral, take },
      ...responseFaultSteps(actor, label, ['crash', 'loss'], take),
    ];
  }

  #messageSteps(connection: ServerConnection<Task>): readonly NextStep[] {
    const { message, user } = connection;
    const { tasks, environment } = this.#context;
    // A connection that subscribed before the check belongs to no task.
    const task = user?.environment === environment ? user : tasks.find(({ isDown }) => !isDown);
    if (message === undefined || task === undefined || task.isDown) return [];
    const actor = { task, call: task.call };
    const take = () => {
      this.#awaitingMessage.clear();
      this.#log(actor, `receives ${truncateLine(message.text, 110)}`);
      task.run(() => connection.deliverMessage(task));
    };
    return [{ actor, kind: 'progress', tag: 'message', label: 'receives a message', take }];
  }

  async #arrive(
    connection: ServerConnection<Task>,
    actor: TaskActor,
    text: string,
    fault?: ResponseFault,
    sentRequest?: ServerRequest<Task>,
  ) {
    const { pending, server } = connection;
    const response = pending?.response;
    const outcome = pending && !response ? waitText(pending.blockers) : (response?.text ?? '');
    this.#context.observe(response?.signature ?? 'waits');
    const line = `${text} ${response?.rows ? outcome : truncateLine(outcome, 120)}`.trim();
    this.#log(actor, line + (fault === undefined ? '' : RESPONSE_FAULT_TEXTS[fault]));
    const lines = [
      ...(this.#lines.get(connection) ?? []),
      ...this.#context.environment.log.lines.slice(-1),
    ];
    this.#lines.set(connection, lines);
    const [last, request] = [lines.at(-1), sentRequest ?? pending?.request];
    if (last && request) {
      last.statement = { ...request, server, rows: response?.rows };
      last.problem = problemOf(pending);
    }
    if (fault === 'crash') await this.#context.crash(actor.task);
    else if (fault === 'loss') await this.#drop(connection, actor.task);
    else if (response === undefined) this.#startTimeout(connection, actor.task);
    else if (fault === undefined) await this.#deliver(connection, actor.task, lines);
  }

  /** Corrects the trace if another task turns out to have issued the statement. Its steps keep their names. */
  async #deliver(
    connection: ServerConnection<Task>,
    sender: Task,
    lines: readonly LoggedStep[],
  ): Promise<void> {
    const deliver = () => sender.run(() => connection.deliver());
    if (!this.#context.environment.mode.isTraced && !this.#mayHaveQueued()) return deliver();
    return findIssuingTask(deliver, (issuer) => {
      if (issuer === sender || issuer.environment !== sender.environment) return;
      for (const line of lines) {
        line.lane = issuer.name;
        if (line.statement) line.statement = { ...line.statement, origin: undefined };
      }
      this.#noteQueue(connection);
    });
  }

  /** Whether an unfinished task seems to have no request. Looking for the issuer of every response would be slow. */
  #mayHaveQueued(): boolean {
    const { servers, tasks } = this.#context;
    const senders = servers.connections.map(
      ({ pending, queue }) => (pending?.request ?? queue[0])?.task,
    );
    return tasks.some((task) => task.isActive && !senders.includes(task));
  }

  #startTimeout(connection: ServerConnection<Task>, { host: { timers } }: Task): void {
    const timeout = connection.pending?.request.timeout ?? Infinity;
    if (timeout === Infinity) return;
    const id = timers.start('timeout', () => this.#expired.push(connection), timeout);
    this.#timeouts.set(connection, () => timers.stop(id));
  }

  async #drop(connection: ServerConnection<Task>, task: Task): Promise<void> {
    task.hasLostConnection = true;
    const { timers } = task.host;
    const oldTimers = timers.pending();
    await connection.drop(task);
    await this.#context.settle();
    for (const [id, { wait }] of timers.pending())
      if (!oldTimers.has(id) && wait <= RECONNECT) task.run(() => timers.fire(id));
  }

  /** Logs a request that passes without a step of its own. */
  logPassed(request: ServerRequest<Task>, response: Response): void {
    const actor = this.#actorOf(request);
    if (actor !== undefined && !actor.task.isDown)
      this.#log(actor, truncateLine(`${request.text} ${response.text}`, 110));
  }

  #actorOf(request: ServerRequest<Task>): TaskActor | undefined {
    const { task } = request;
    return this.#actors.get(request) ?? (task && { task, call: task.call });
  }

  #log({ task, call }: TaskActor, text: string): void {
    this.#context.environment.log.add(task.name, () => inCall(call, text));
  }
}

const SERVER_CHOOSES =
  'When several statements waited for one lock, PostgreSQL chose the next one, and only the choices that it made were explored.';

const byLabel = (a: NextStep, b: NextStep): number =>
  Number(a.label > b.label) - Number(a.label < b.label);

function problemOf(pending: ServerConnection<Task>['pending']): string | undefined {
  if (pending?.response) return pending.response.text.startsWith('✗') ? 'fails' : undefined;
  return pending?.blockers.length ? WAITS : undefined;
}

function waitText(blockers: readonly ServerConnection<Task>[]): string {
  const names = [...new Set(blockers.flatMap(({ user }) => user?.name ?? []))].sort();
  return names.length === 0 ? '→ waits' : `→ waits for ${names.join(' and ')}`;
}
