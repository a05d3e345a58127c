/**
 * Determines which task has issued each request to a real server, so that steps and traces name the right one. It also notices tasks that
 * share a connection or a pool, which changes the schedules to explore.
 */

import { ModelError } from '../../language/errors.ts';
import { currentOwner } from '../runtime/live-context.ts';
import { builtIn } from '../runtime/shared.ts';
import type { ServerRequest } from '../servers/contract.ts';
import { beforeContinuations } from '../tasks/same-tick.ts';
import type { TaskActor } from './enabled-step.ts';
import type { Connection, StepContext } from './step-context.ts';
import type { LoggedStep } from './step-log.ts';
import { Task } from './task.ts';

export class RequestTracker {
  /** Whether a pool has sent a statement in the name of another task than its issuer. */
  hasMisattributed = false;
  readonly #context: StepContext;
  readonly #actors = new WeakMap<ServerRequest<Task>, TaskActor>();

  constructor(context: StepContext) {
    this.#context = context;
  }

  actorOf(request: ServerRequest<Task>): TaskActor | undefined {
    const { task } = request;
    return this.#actors.get(request) ?? (task && { task, call: task.call });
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

  #noteQueue(shared: Connection): void {
    const { servers, environment } = this.#context;
    const isOther = (candidate: Connection) =>
      candidate !== shared &&
      candidate.server === shared.server &&
      candidate.lastTask?.environment === environment;
    environment.mode.sharing?.note(shared.server, servers.connections.some(isOther));
  }

  #noteSharing(reason: string): void {
    if (this.#context.hasBudget('crash'))
      throw new ModelError(
        `a task cannot crash alone, because the tasks ${reason}. If they are separate processes, give each task its own clients. Otherwise, make them requests of one server.`,
      );
    this.#context.caveats.add(`The tasks ${reason}, so the verdict is about a single process.`);
  }

  /** Delivers a response, and corrects the trace if another task has issued the statement. Its steps keep their names. */
  async deliver(connection: Connection, sender: Task, lines: readonly LoggedStep[]): Promise<void> {
    sender.host.beginCallback(true);
    const deliver = () => sender.run(() => connection.deliver());
    if (!this.#context.environment.mode.isTraced && !this.#mayHaveQueued()) return deliver();
    return findIssuingTask(deliver, (issuingTask) => {
      if (issuingTask === sender || issuingTask.environment !== sender.environment) return;
      this.hasMisattributed = true;
      for (const line of lines) {
        line.lane = issuingTask.name;
        if (line.statement) line.statement = { ...line.statement, stack: undefined };
      }
      this.#noteQueue(connection);
    });
  }

  /** Delivers responses in one tick, and attributes the requests that each leads to. */
  async deliverTogether(
    responses: readonly (readonly [TaskActor, deliver: () => void])[],
  ): Promise<void> {
    const { log } = this.#context.environment;
    log.isInterleaved = true;
    const attributions = responses.map(([actor, deliver]) => {
      const attribution = beforeContinuations(() => {
        this.noteRequests();
        this.#context.switchTo(actor);
      });
      actor.task.host.beginCallback(true);
      actor.task.run(deliver);
      return attribution;
    });
    await Promise.all(attributions);
    log.isInterleaved = false;
  }

  /** Whether an unfinished task seems to have no request. Looking for the issuer of every response would be slow. */
  #mayHaveQueued(): boolean {
    const { servers, tasks } = this.#context;
    const senders = servers.connections.map(
      ({ pending, queue }) => (pending?.request ?? queue[0])?.task,
    );
    return tasks.some((task) => task.isActive && !senders.includes(task));
  }
}

/**
 * Delivers a response, and reports the task that has awaited it. A pool sends a queued statement in the async context of the task that
 * has freed the connection, so only the response shows who has issued it.
 * @param onFound is called before that task can have ended
 */
async function findIssuingTask(deliver: () => void, onFound: (task: Task) => void) {
  const resumed: unknown[] = [];
  let settledCount = 0;
  const stop = builtIn?.('node:v8').promiseHooks.createHook({
    settled: () => void settledCount++,
    before: () => void resumed.push(currentOwner()),
  });
  deliver();
  // A pool hands the connection to the next task before it passes the result on.
  const index = settledCount > 1 ? -1 : 0;
  await undefined;
  stop?.();
  const task = resumed.filter((owner) => owner instanceof Task).at(index);
  if (task !== undefined) onFound(task);
}
