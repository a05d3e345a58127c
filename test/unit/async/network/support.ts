import { once } from 'node:events';
import type { AddressInfo, Server } from 'node:net';
import { assert, expect } from 'vitest';
import type { NetworkOptions } from '../../../../checker/async/network/types.ts';
import { type CheckOptions, check } from '../../../../checker/commands/library/check.ts';
import { atEnd, inEveryOrder, spec } from '../../../../checker/index.ts';

export const PORT = 3000;
export const SERVER = 'server.invalid';

export const ignore = (): void => {};

export const sleep = (milliseconds: number): Promise<void> =>
  new Promise((resolve) => setTimeout(resolve, milliseconds));

type Tasks = Readonly<Record<string, () => unknown>>;
type Settings = NonNullable<CheckOptions['set']>;

/** Checks some nodes. @param holds reads the variables that the tasks have set in this execution */
export const checkNodes = (
  tasks: Tasks,
  holds: () => boolean,
  set: Settings = {},
  network: true | NetworkOptions = true,
) => check(specOf(tasks, holds, network), { set });

/** Runs only the usual order, with an `atEnd` that holds or fails. */
export const runOnce = (tasks: Tasks, holds: boolean, network: true | NetworkOptions = true) =>
  check(
    specOf(tasks, () => holds, network),
    { schedule: ['writes:apart'] },
  );

export const specOf = (tasks: Tasks, holds: () => boolean, network: true | NetworkOptions = true) =>
  spec(inEveryOrder({ name: 'nodes', network, tasks }), {
    about: 'some nodes',
    properties: [atEnd('it is right', holds)],
  });

/** The different results of `observe` at the ends of all executions, beginning with that of the usual order. */
export async function outcomesOf(tasks: Tasks, observe: () => unknown, set: Settings = {}) {
  const seen = new Set<string>();
  const note = () => Boolean(seen.add(String(observe())));
  const { counterexample, outcome } = await checkNodes(tasks, note, set);
  expect(counterexample?.text).toBeUndefined();
  expect(outcome).toBe('holds');
  return [...seen];
}

export async function listening(server: Server): Promise<number> {
  if (!server.listening) await once(server, 'listening');
  const address: AddressInfo | string | null = server.address();
  assert(typeof address === 'object' && address !== null);
  return address.port;
}
