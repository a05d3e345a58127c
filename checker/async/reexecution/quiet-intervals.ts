/**
 * Passes the rounds of quiet intervals in re-executed code. `tasks/waits.ts` has the rule. Live code cannot look ahead, so the rounds run on
 * the assumption that they are quiet, and an execution that has relied on that in vain is given up. An execution for a trace skips
 * no round in a wait.
 */

import { LIMITS } from '../../language/spec/async-limits.ts';
import { stringifyJson } from '../../language/values/canonical.ts';
import { inCall, timerText } from '../tasks/step-text.ts';
import { quietRoundsWith, roundsBefore } from '../tasks/waits.ts';
import { type EnabledStep, nameSteps } from './enabled-step.ts';
import { callsUnderWay, passTo, type TimedContext } from './passing-time.ts';
import { asCallback } from './quiescence.ts';
import { serialiseLiveValue } from './serialise.ts';
import type { Task } from './task.ts';
import type { Timer } from './timer-steps.ts';

interface Rounds {
  readonly timers: readonly Timer[];
  /** See `roundsBefore`. */
  readonly end: number;
  readonly rounds: number;
}

export class QuietIntervals {
  /** Whether an interval has had an effect in a wait that passed it, or after rounds were skipped. That cannot happen in reality. */
  isContradicted = false;
  /** The server whose interval has turned out, at the end of the execution, to have work in a much later round. */
  restless: Task | undefined;
  /** Whether a wait has skipped rounds. */
  hasSkipped = false;
  readonly #context: TimedContext;
  readonly #rounds: number;

  constructor(context: TimedContext, maxSteps: number) {
    this.#context = context;
    this.#rounds = quietRoundsWith(maxSteps);
  }

  /** Runs the rounds that are due before the end of a wait. */
  async passBefore(time: number): Promise<void> {
    const { environment, timerSteps } = this.#context;
    const { lines } = environment.log;
    const { length } = lines;
    const rounds = environment.mode.isTraced ? Infinity : LIMITS.quietRounds.max;
    const hasEffect = this.#watch(environment.hasServers);
    const run = { timers: timerSteps.housekeeping, end: time, rounds };
    const { hasSkipped } = await this.#runRounds(run, hasEffect);
    await this.#context.settle();
    this.hasSkipped ||= hasSkipped;
    this.isContradicted = hasEffect();
    lines.length = length;
  }

  /** If only such intervals keep the execution alive, each step runs their rounds until one has an effect, and otherwise ends them. */
  atEnd(timeSteps: readonly EnabledStep[]): readonly EnabledStep[] {
    const { environment, tasks, fakes, timerSteps } = this.#context;
    const isIdle = !environment.hasServers && fakes.calls.size === 0;
    if (!timeSteps[0] || !isIdle || tasks.some(({ isActive }) => isActive)) return timeSteps;
    if (timerSteps.nextEventPastIntervals < Infinity) return timeSteps;
    // A saved schedule may name each round.
    const single = nameSteps(timeSteps, []);
    const variantNamed = (key: string) => single.find((step) => step.key === key)?.take;
    return timeSteps.map((step) => {
      return { ...step, tag: 'rounds', variantNamed, take: () => this.#runToEnd(step) };
    });
  }

  /** Tests the intervals that are left at the end beside real servers, where they do not fire. The execution is useless afterwards. */
  async areQuiet(): Promise<boolean> {
    const { environment, timerSteps } = this.#context;
    const [hasEffect, { time }] = [this.#watch(), environment];
    const run = { timers: timerSteps.unfired(), end: Infinity, rounds: LIMITS.quietRounds.max };
    await this.#runRounds(run, hasEffect);
    environment.time = time;
    await this.#context.settle();
    return !hasEffect();
  }

  async #runToEnd(first: EnabledStep): Promise<void> {
    const { environment, timerSteps } = this.#context;
    const [hasEffect, { time }, { length }] = [this.#watch(), environment, environment.log.lines];
    await first.take();
    await this.#context.settle();
    if (hasEffect()) return;
    const run = { timers: timerSteps.housekeeping, end: Infinity, rounds: this.#rounds };
    const { isQuiet, hasSkipped } = await this.#runRounds(run, hasEffect);
    this.isContradicted = hasSkipped && !isQuiet;
    if (this.isContradicted) this.restless = this.#context.current?.task;
    if (!isQuiet || !hasSkipped) return;
    for (const { host, id } of timerSteps.housekeeping) host.timers.stop(id);
    environment.time = time;
    environment.log.lines.length = length;
  }

  /** Stops after the first round with an effect. */
  async #runRounds({ timers, end, rounds }: Rounds, hasEffect: () => boolean) {
    const context = this.#context;
    const { environment } = context;
    // The first rounds of a wait move the clocks of the servers too, and fire the timers of packages. For all, that would be too slow.
    let roundsWithServers = environment.hasServers && end < Infinity ? LIMITS.quietRounds.max : 0;
    const nextDue = () => Math.min(...timers.map(dueOf));
    let hasSkipped = false;
    const skip = () => {
      for (const { host, id } of timers) if (host.timers.skipRounds(id, end)) hasSkipped = true;
    };
    for (const time of roundsBefore(end, nextDue, rounds, skip)) {
      hasSkipped ||= time > nextDue();
      if (roundsWithServers-- > 0) await passTo(context, time);
      else await this.#fireAt(time, timers, hasEffect);
      if (hasEffect()) return { isQuiet: false, hasSkipped };
    }
    if (hasSkipped) context.onLimit(LIMITS.quietRounds);
    return { isQuiet: true, hasSkipped };
  }

  async #fireAt(time: number, timers: readonly Timer[], hasEffect: () => boolean): Promise<void> {
    const context = this.#context;
    const { environment, timerSteps } = context;
    environment.time = Math.max(environment.time, time);
    for (const timer of timers) {
      if (dueOf(timer) > time || hasEffect()) continue;
      const { task, call } = timer;
      context.switchTo(task && { task, call });
      environment.log.add(task?.name, () => inCall(call, timerText(timer)));
      await asCallback(() => timerSteps.fire(timer));
      // The microtasks run before the next callback, which is much faster than a turn of the event loop.
      await (environment.quiescence.isBusy ? context.settle() : asCallback(() => {}));
    }
  }

  /** Returns a function that tells whether the code has had an effect since. @param ignoresPackages whether their timers are none */
  #watch(ignoresPackages = false): () => boolean {
    const { tasks, fakes, timerSteps, environment } = this.#context;
    const stateOf = (task: Task) =>
      task.hasFields
        ? stringifyJson(serialiseLiveValue(task.status))
        : [task.isDown, task.unfinishedCalls];
    const effects = () =>
      String([
        fakes.calls.size,
        environment.draws.count,
        environment.hasServers && callsUnderWay(this.#context).length,
        ignoresPackages ? timerSteps.deadlines.length : environment.quiescence.events,
        tasks.map(stateOf),
      ]);
    const before = effects();
    return () => effects() !== before;
  }
}

const dueOf = ({ host, id }: Timer): number => host.timers.dueOf(id);
