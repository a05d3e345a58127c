/** Runs a program in plain Node.js, with real timers and the real clock, in the order of a counterexample. It does not import Holds. */

import { setImmediate as settle } from 'node:timers/promises';
import { type Program, sleep } from './programs.ts';

/** This stands in for a longer wait. It outlasts every lifetime and timer of the programs. */
const LONGEST_WAIT = 400;

const UNITS: Record<string, number> = {
  ms: 1,
  s: 1000,
  min: 60_000,
  h: 3_600_000,
  day: 86_400_000,
};

const millisecondsIn = (duration: string): number =>
  Array.from(duration.matchAll(/(\d+) (ms|s|min|h|day)/g)).reduce(
    (sum, [, amount, unit = '']) => sum + Number(amount) * (UNITS[unit] ?? NaN),
    0,
  );

/** A call to a fake that has not been let through. */
interface HeldCall {
  readonly owner: string;
  readonly label: string;
  readonly args: readonly unknown[];
  /** Lets the call take effect, and returns the function that delivers its response. */
  release(): Promise<() => void>;
}

type Calls = Readonly<Record<string, () => unknown>>;

class PlainRun {
  readonly world: ReturnType<Program['world']>;
  readonly results: Record<string, unknown> = {};
  readonly server: object | undefined;
  readonly #program: Program;
  readonly #begun = new Set<string>();
  #held: readonly HeldCall[] = [];
  readonly #responses: (() => void)[] = [];

  /** Whether the last step has waited for a timer, which has then fired. */
  #hasWaited = false;

  /** @param late the tasks that do not begin at once */
  constructor(program: Program, late: (task: string) => boolean, redis: object | undefined) {
    this.#program = program;
    this.world = { ...program.world(), ...(redis && { redis }) };
    this.server = program.server?.(this.#clientsFor('server'), false, this.#ms);
    for (const task of Object.keys(program.tasks ?? {})) if (!late(task)) void this.#begin(task);
  }

  readonly #ms = (duration: number): number => Math.ceil(duration / (this.#program.speedUp ?? 1));

  #clientsFor(owner: string) {
    const clientOf = (name: string, fake: object) =>
      new Proxy(fake, {
        get:
          (_, method: string) =>
          (...args: unknown[]) =>
            new Promise((resolve) => {
              const release = async () => {
                const result = await Reflect.apply(Reflect.get(fake, method), fake, args);
                return () => resolve(result);
              };
              this.#held = [...this.#held, { owner, label: `${name}.${method}(`, args, release }];
            }),
      });
    const entries = Object.entries(this.world).map(([name, fake]) => [name, clientOf(name, fake)]);
    return Object.fromEntries(entries);
  }

  async #begin(name: string): Promise<void> {
    this.#begun.add(name);
    const task = this.#program.tasks?.[name];
    const call = task
      ? task(this.#clientsFor(name), false, this.#ms)
      : (this.server as Calls)[name]?.();
    this.results[name] = await call;
  }

  /** @throws Error if the code has not made the call that the step names */
  async take(owner: string, words: string): Promise<void> {
    const [, amount] = /^((?:\d+ \w+ )+)pass/.exec(words) ?? [];
    const [, timer] = /a ((?:\d+ \w+ )+)timer fires/.exec(words) ?? [];
    const [, request] = /^(\w+) begins/.exec(words) ?? [];
    const length = amount ?? (this.#hasWaited ? undefined : timer);
    this.#hasWaited = amount !== undefined;
    // A timer of the code was started earlier, so it fires before this one of the same length.
    if (length)
      await sleep(length.includes('days') ? LONGEST_WAIT : this.#ms(millisecondsIn(length)) + 2);
    else if (timer) await sleep(2);
    else if (request) void this.#begin(request);
    else if (words.includes('receives the response')) this.#responses.shift()?.();
    else await this.#release(owner, words);
    await settle();
  }

  async #release(owner: string, words: string): Promise<void> {
    if (!this.server && !this.#begun.has(owner)) void this.#begin(owner);
    const calls = this.#held.filter((one) => one.owner === owner && words.includes(one.label));
    // Of equal calls, the newest is the one that the code still waits for. Other values than strings may be scaled.
    const call = calls.findLast(
      ({ label, args: [first] }) =>
        typeof first !== 'string' || words.includes(`${label}'${first}'`),
    );
    if (call === undefined) throw new Error(`Node.js cannot take the step "${owner} ${words}".`);
    this.#held = this.#held.filter((other) => other !== call);
    const respond = await call.release();
    if (words.includes('response delayed')) this.#responses.push(respond);
    else respond();
  }
}

/** Each is a task and the text that a trace gives it. */
type Steps = readonly (readonly [owner: string, words: string])[];

export const stepsIn = (trace = ''): Steps =>
  Array.from(trace.matchAll(/^ +\d+ {2}(\w*) +(.*)$/gm), ([, owner = '', words = '']) => [
    owner,
    words,
  ]);

/** Whether the invariant of the broken program holds after these steps. @param redis a client of a real server */
export async function isOkInNode(program: Program, steps: Steps, redis?: object): Promise<boolean> {
  const isLate = (task: string) =>
    steps.some(([, words]) => words.split(/ pass(?:es)? before |, and then /)[1]?.includes(task));
  const run = new PlainRun(program, isLate, redis);
  for (const [owner, words] of steps) await run.take(owner, words);
  return program.isOk(run.world, run.results, Reflect.get(run.server ?? {}, 'shown'));
}
