/** Runs a program in plain Node.js, with real timers and the real clock, in the order of a counterexample. It does not import Holds. */

import { setImmediate as settle } from 'node:timers/promises';
import { type Program, sleep } from './programs.ts';

/** This stands in for a longer wait. It outlasts every lifetime and timer of the programs. */
const LONGEST_WAIT = 400;

/** A call to a fake that has not been let through. */
interface HeldCall {
  readonly owner: string;
  readonly label: string;
  release(): void;
}

type Calls = Readonly<Record<string, () => unknown>>;

class PlainRun {
  readonly world: ReturnType<Program['world']>;
  readonly results: Record<string, unknown> = {};
  readonly server: object | undefined;
  readonly #program: Program;
  readonly #begun = new Set<string>();
  #held: readonly HeldCall[] = [];

  constructor(program: Program) {
    this.#program = program;
    this.world = program.world();
    this.server = program.server?.(this.#clientsFor('server'), false);
  }

  #clientsFor(owner: string) {
    const clientOf = (name: string, fake: object) =>
      new Proxy(fake, {
        get:
          (_, method: string) =>
          async (...args: unknown[]) => {
            await new Promise<void>((release) => {
              this.#held = [...this.#held, { owner, label: `${name}.${method}(`, release }];
            });
            return Reflect.apply(Reflect.get(fake, method), fake, args);
          },
      });
    const entries = Object.entries(this.world).map(([name, fake]) => [name, clientOf(name, fake)]);
    return Object.fromEntries(entries);
  }

  async #begin(name: string): Promise<void> {
    this.#begun.add(name);
    const task = this.#program.tasks?.[name];
    const call = task ? task(this.#clientsFor(name), false) : (this.server as Calls)[name]?.();
    this.results[name] = await call;
  }

  /** @throws Error if the code has not made the call that the step names */
  async take(owner: string, words: string): Promise<void> {
    const [, amount, unit] = /^(\d+) (ms|days) pass/.exec(words) ?? [];
    const [, timer] = /a (\d+) ms timer fires/.exec(words) ?? [];
    const [, request] = /^(\w+) begins/.exec(words) ?? [];
    // A timer of the code was started earlier, so it fires before this one of the same length.
    if (amount ?? timer) await sleep(unit === 'days' ? LONGEST_WAIT : Number(amount ?? timer) + 2);
    else if (request) void this.#begin(request);
    else await this.#release(owner, words);
    await settle();
  }

  async #release(owner: string, words: string): Promise<void> {
    if (!this.server && !this.#begun.has(owner)) void this.#begin(owner);
    const call = this.#held.find((one) => one.owner === owner && words.includes(one.label));
    if (call === undefined) throw new Error(`Node.js cannot take the step "${owner} ${words}".`);
    this.#held = this.#held.filter((other) => other !== call);
    call.release();
  }
}

/** Whether the invariant of the broken program holds after these steps, each a task and the text that a trace gives it. */
export async function isOkInNode(
  program: Program,
  steps: readonly (readonly [owner: string, words: string])[],
): Promise<boolean> {
  const run = new PlainRun(program);
  for (const [owner, words] of steps) await run.take(owner, words);
  return program.isOk(run.world, run.results, Reflect.get(run.server ?? {}, 'shown'));
}
