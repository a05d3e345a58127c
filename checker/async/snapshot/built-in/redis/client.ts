/** The client side of `FakeRedis`, which runs inside a task and imitates ioredis: ordered commands, callbacks, and `multi` queues. */

import { abortSearch } from '../../../runtime/runtime.ts';
import type { FakeDriver } from '../../../tasks/driver.ts';
import { isCommand } from './arguments.ts';

export type QueuedCommands = readonly (readonly [name: string, ...args: unknown[]])[];

/** The result of each command of a transaction, or its error. */
export type Replies = readonly (readonly [error: Error | null, result?: unknown])[];

type Method = (...args: never[]) => Promise<unknown>;

/** The names of the commands, including those that a subclass adds. */
type CommandName<Redis> = Exclude<
  { [Name in keyof Redis]: Redis[Name] extends Method ? Name : never }[keyof Redis],
  'exec'
>;

/** A queue of commands, which `exec` runs atomically. */
export type Multi<Redis> = {
  readonly [Name in CommandName<Redis>]: (
    ...args: Redis[Name] extends (...args: infer Args extends readonly unknown[]) => unknown
      ? Args
      : never
  ) => Multi<Redis>;
} & { exec(): Promise<Replies> };

/** As in ioredis, every command is added to the same queue, so the calls need not be chained. */
export function createMulti<Redis extends { exec(commands: QueuedCommands): Promise<Replies> }>(
  redis: Redis,
  initial: QueuedCommands = [],
): Multi<Redis> {
  if (!Array.isArray(initial))
    abortSearch(
      'FakeRedis.multi does not support options, such as { pipeline: false }. Remove them.',
    );
  const queue: QueuedCommands[number][] = [];
  let replies: Promise<Replies> | undefined;
  const exec = (...args: readonly unknown[]) => {
    replies ??= redis.exec([...queue]);
    return withCallback(replies, args[0]);
  };
  const enqueue = (name: string, args: readonly unknown[]) => {
    if (replies !== undefined)
      abortSearch(`FakeRedis does not support ${name} on a multi after exec. Start another multi.`);
    if (args.some((arg) => typeof arg === 'function'))
      abortSearch(
        `FakeRedis does not support a callback of ${name} in multi. Use the result of exec.`,
      );
    queue.push([name, ...args]);
    return multi;
  };
  const commandFor = (name: string) => {
    // In a task, the client rejects the commands that the fake lacks.
    if (typeof Reflect.get(redis, name) !== 'function' || name === 'multi')
      abortSearch(
        `FakeRedis does not support ${name} in multi. Add a method ${name} in a subclass.`,
      );
    return (...args: readonly unknown[]) => enqueue(name, args);
  };
  // The proxy has every command that its type names.
  const multi: Multi<Redis> = new Proxy({} as Multi<Redis>, {
    get: (_, name) => {
      if (typeof name === 'symbol' || name === 'then') return undefined;
      return name === 'exec' ? exec : commandFor(name);
    },
  });
  for (const [name, ...args] of initial) commandFor(name)(...args);
  return multi;
}

function withCallback<Reply extends PromiseLike<unknown>>(reply: Reply, callback: unknown): Reply {
  if (typeof callback === 'function')
    reply.then(
      (result) => void callback(null, result),
      (error) => void callback(error),
    );
  return reply;
}

/** Like an ioredis client, each process has one connection and repeats commands after it breaks, and a command may end with a callback. */
export const REDIS_DRIVER: FakeDriver = {
  connect:
    ({ send }) =>
    (method, args) => {
      const last = args.at(-1);
      const reply = send(method, typeof last === 'function' ? args.slice(0, -1) : args);
      return withCallback(reply, last);
    },
  takesCallback: isCommand,
  keepsOrder: true,
  resends: true,
};
