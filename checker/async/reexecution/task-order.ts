/** The order of steps for tasks beside real servers or live fakes: anything that is ready may come next, and time passes when nothing is. */

import { REVERSAL_TEXT } from '../tasks/random-ids.ts';
import type { BlockedRequests } from './blocked-requests.ts';
import {
  type EnabledStep,
  isNonFault,
  isStart,
  type NamedStep,
  nameSteps,
  REVERSE_IDS,
} from './enabled-step.ts';
import type { FakeSteps } from './fake-steps.ts';
import type { HalfOpenSteps } from './half-open-steps.ts';
import type { TimedContext } from './passing-time.ts';
import { pauseSteps } from './pause-steps.ts';
import type { QuietIntervals } from './quiet-intervals.ts';
import type { RequestTracker } from './request-tracker.ts';
import type { ServerSteps } from './server-steps.ts';
import type { StepOrder } from './step-order.ts';
import type { Task } from './task.ts';
import { taskSteps } from './task-steps.ts';
import type { WaitSteps } from './wait-steps.ts';

/** How often an abandoned task that keeps retrying gets more errors or timers. */
const UNWINDING_ROUNDS = 20;

/** The parts of an `Execution` that list its steps. */
interface Parts extends TimedContext {
  readonly requests: RequestTracker;
  readonly blocked: BlockedRequests;
  readonly halfOpen: HalfOpenSteps;
  readonly serverSteps: ServerSteps;
  readonly fakeSteps: FakeSteps;
  readonly intervals: QuietIntervals;
  readonly waits: WaitSteps;
  readonly lastTask: Task | undefined;
}

export class TaskOrder implements StepOrder {
  readonly #parts: Parts;
  #isFinished = false;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  reach = (): undefined => undefined;

  conclude: StepOrder['conclude'] = (verdicts) => verdicts;

  enabled(): readonly NamedStep[] {
    const { tasks, environment, hasBudget, serverSteps, fakeSteps, timerSteps, halfOpen, waits } =
      this.#parts;
    const names = tasks.map(({ name }) => name);
    if (this.#isFinished) return [];
    const choices = [...serverSteps.choices(), ...halfOpen.overdue()];
    if (choices.length > 0) return nameSteps(choices, names);
    const candidates = [
      ...taskSteps(this.#parts),
      ...serverSteps.enabled(),
      ...fakeSteps.enabled(),
      ...timerSteps.enabled(),
      ...halfOpen.crashes(),
    ].filter(({ budget }) => budget === undefined || hasBudget(budget));
    const ready = environment.mode.isSerial ? this.#withoutOverlap(candidates) : candidates;
    // A restart or a late commit may come at any time, so it does not keep the clock from moving.
    const running = ready.filter(
      (step) => isNonFault(step) && step.kind !== 'choice' && step.budget === undefined,
    );
    const { stopsClock } = halfOpen;
    const timeSteps = running[0] || stopsClock ? [] : timerSteps.enabledAfterWaiting();
    const all = [
      ...ready,
      ...this.#parts.intervals.atEnd(timeSteps),
      ...pauseSteps(this.#parts, running, timeSteps.length > 0),
      ...waits.enabled(ready, running, stopsClock),
      ...halfOpen.enabled(ready),
      ...(this.#parts.schedule.length === 0 ? [this.#reverseIds()] : []),
    ];
    if (!environment.mode.isSerial) all.push(...fakeSteps.commitFaults(all));
    return nameSteps(all.length === 0 || all.some(isNonFault) ? all : [this.#end(), ...all], names);
  }

  #withoutOverlap(steps: readonly EnabledStep[]): readonly EnabledStep[] {
    const direct = steps.filter(({ kind }) => kind !== 'fault' && kind !== 'deferral');
    const continuing = direct.filter((step) => !isStart(step));
    const isWaiting = this.#parts.tasks.some(({ unfinishedCalls }) => unfinishedCalls.length > 0);
    return isWaiting || continuing.length > 0 ? continuing : direct;
  }

  #reverseIds(): EnabledStep {
    const { environment } = this.#parts;
    const take = () => {
      environment.reversesIds = true;
      environment.log.add(undefined, () => REVERSAL_TEXT);
    };
    return { actor: undefined, kind: 'fault', tag: REVERSE_IDS, label: '', take };
  }

  /** The alternative to faults that could still happen when all else is done. */
  #end(): EnabledStep {
    const take = () => {
      this.#isFinished = true;
    };
    return { actor: undefined, kind: 'progress', tag: 'end', label: '', take };
  }

  /** @param unwinds whether crashed tasks still get errors and immediates. Pools of real connections need that to recover. */
  async settle(unwinds = this.#parts.environment.hasServers): Promise<void> {
    const { environment, servers, fakes, timerSteps, blocked, requests } = this.#parts;
    const fireTimer = timerSteps.automaticTimers(unwinds);
    const failCall = fakes.unwinder();
    const proceed = () =>
      environment.rejection === undefined && ((unwinds && failCall()) || fireTimer());
    do
      await environment.quiescence.reach(
        servers,
        proceed,
        this.#parts.lastTask?.name ?? 'The code',
      );
    while ((await blocked.endExpiredWaits()) || (await timerSteps.updateServers()));
    if (environment.rejection !== undefined) throw environment.rejection;
    requests.noteRequests();
  }

  /** Lets unfinished code unwind without any effect, so that the pools and locks that outlive this execution are free again. */
  async abandon(): Promise<void> {
    const { environment, servers, timerSteps, halfOpen, incarnations: all } = this.#parts;
    await halfOpen.closeAll();
    const isUnfinished = () => all.some(({ unfinishedCalls }) => unfinishedCalls.length > 0);
    const hasRequests = servers.connections.some(
      (connection) => connection.pending ?? connection.queue[0],
    );
    if (!isUnfinished() && !hasRequests) return;
    servers.hold();
    this.#parts.switchTo(undefined);
    for (const task of all) task.isDown = true;
    for (let round = 0; round < UNWINDING_ROUNDS; round++) {
      environment.rejection = undefined;
      for (const task of all) await servers.crash(task);
      // The execution already has its result, or an error that this one would hide.
      await this.settle(true).catch(() => {});
      if (!isUnfinished() || !timerSteps.fireToUnwind(all)) return;
    }
  }
}
