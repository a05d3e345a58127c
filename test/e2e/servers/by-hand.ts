import { AsyncLocalStorage } from 'node:async_hooks';
import { setImmediate } from 'node:timers/promises';
import type {
  ServerConnection,
  Servers,
  TaskRef,
} from '../../../checker/async/servers/contract.ts';
import { openServers, type Server } from '../../../checker/async/servers/server.ts';

export type World = Readonly<Record<string, Server>>;

interface Task extends TaskRef {
  /** What it returned, or the code or message of its error. */
  outcome?: unknown;
}

const context = new AsyncLocalStorage<Task | undefined>();

/** Drives proxied connections through a schedule that a test spells out. */
export class ByHand {
  readonly servers: Servers<Task>;
  /** The requests that passed without a step. */
  readonly passed: readonly string[];
  readonly #tasks: Task[] = [];

  private constructor(servers: Servers<Task>, passed: readonly string[]) {
    this.servers = servers;
    this.passed = passed;
  }

  /** Opens the servers, begins an execution, and closes them afterwards. */
  static async run<Result>(world: World, use: (hand: ByHand) => Promise<Result>): Promise<Result> {
    const passed: string[] = [];
    const servers = await openServers<Task>(world, {
      currentTask: () => context.getStore(),
      runAs: (task, code) => context.run(task, code),
      onActivity: () => undefined,
      onForwarded: ({ text }) => passed.push(text),
    });
    const hand = new ByHand(servers, passed);
    try {
      servers.hold();
      const result = await use(hand);
      await hand.#unwind();
      return result;
    } finally {
      await servers.close();
    }
  }

  /** Lets unfinished tasks return their connections to the pool. */
  async #unwind(): Promise<void> {
    for (const task of this.#tasks) await this.servers.crash(task);
    while (await this.servers.advance()) await setImmediate();
  }

  start(name: string, code: () => unknown): Task {
    const task: Task = { name };
    const run = async () => {
      try {
        task.outcome = (await code()) ?? 'done';
      } catch (error) {
        task.outcome = Reflect.get(Object(error), 'code') ?? String(error);
      }
    };
    this.#tasks.push(task);
    context.run(task, run);
    return task;
  }

  async until<Value>(look: () => Value | undefined): Promise<Value> {
    for (const end = Date.now() + 10_000; Date.now() < end; await setImmediate()) {
      if (await this.servers.advance()) continue;
      const value = look();
      if (value !== undefined) return value;
    }
    throw new Error(`This never happened: ${look}`);
  }

  outcomeOf(task: Task): Promise<unknown> {
    return this.until(() => task.outcome);
  }

  /** The connection on which the task has a request to send, or a pending one. */
  connectionOf(task: Task): Promise<ServerConnection<Task>> {
    const isOfTask = ({ next, pending }: ServerConnection<Task>) =>
      (pending?.request ?? next)?.task === task;
    return this.until(() => this.servers.connections.find(isOfTask));
  }

  /** Sends the task's next request unless one is pending, delivers the response if there is one, and describes what happened. */
  async step(task: Task, deferCommit = false): Promise<string> {
    const connection = await this.connectionOf(task);
    if (connection.pending === undefined) await connection.send(deferCommit);
    const { request, response, blockers } = await this.until(() => connection.pending);
    connection.deliver();
    const waiting = ['waits', ...blockers.map(({ lastTask }) => `for ${lastTask?.name}`)].join(' ');
    return `${request.text} ${response?.text ?? waiting}`.trim();
  }

  async steps(...tasks: readonly Task[]): Promise<readonly string[]> {
    const lines: string[] = [];
    for (const task of tasks) lines.push(await this.step(task));
    return lines;
  }
}

/** The message with which a check is refused, before or while this task runs. */
export function refusalOf(world: World, code: () => unknown = () => undefined): Promise<string> {
  const attempt = ByHand.run(world, async (hand) => {
    const task = hand.start('ann', code);
    const isReady = () => hand.servers.connections.some(({ next }) => next);
    while (await hand.until(() => (task.outcome === undefined ? isReady() || undefined : false)))
      await hand.step(task);
  });
  return attempt.then(
    () => 'accepted',
    (error) => (error.name === 'ModelError' ? error.message : Promise.reject(error)),
  );
}
