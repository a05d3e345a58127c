/**
 * The steps in which time passes although something could happen first, in re-executed code. `tasks/waits.ts` has the rule.
 *
 * Most waits are not listed with the other steps: only taking a step shows whether it reads the clock, and asking the servers for their
 * expiries is slow. The search therefore learns afterwards where time could have passed (`WaitSite`). In a later execution it takes the
 * step `LOOK` there, which changes nothing but adds the waits to the list.
 */

import { LATE_START, SLOW_CALL, type TimingBudget } from '../../language/spec/timing-budgets.ts';
import { runAs } from '../runtime/live-context.ts';
import { START } from '../runtime/virtual-host.ts';
import { byAge } from '../servers/contract.ts';
import { storedTimesIn } from '../tasks/moments.ts';
import type { TaskSettings } from '../tasks/settings.ts';
import { shortenStatement } from '../tasks/step-text.ts';
import { HOUR } from '../tasks/time.ts';
import {
  type Allowance,
  callText,
  continues,
  endOfLull,
  isUnused,
  type LateStart,
  type Lifetimes,
  type Lull,
  lateStartsIn,
  lateText,
  longestStallIn,
  newPeriod,
  type PossibleWait,
  pauseLengthsIn,
  pauseText,
  type Race,
  type SlowPeriod,
  slowAmong,
  slowCallsIn,
  slowText,
} from '../tasks/waits.ts';
import {
  actorNameOf,
  type EnabledStep,
  isNonFault,
  isStart,
  LOOK,
  type NamedStep,
  type TaskActor,
} from './enabled-step.ts';
import { serialiseLiveValue } from './serialise.ts';
import type { StepContext } from './step-context.ts';
import type { TimerSteps } from './timer-steps.ts';

/** A point of an execution at which time could have passed. */
export interface WaitSite {
  readonly budget: TimingBudget;
  /** The tasks and requests that would notice it first. */
  readonly actors: readonly string[];
  readonly now: number;
  /** The last time before any timer at which a wait could end. */
  readonly last: number;
  /** The same for similar points of other executions. */
  readonly key: string;
}

/** The name of the wait until a time that bisection has found. It has the time, so that a schedule can be replayed by itself. */
export const keyOfWaitUntil = (budget: TimingBudget, time: number): string =>
  `wait:${budget === SLOW_CALL ? 'slow-' : ''}until-${time}`;

/** The wait of a slow call for the next timer. It matters whatever the next step is, so it is always listed. */
const SLOW_TIMER = 'wait:slow';

const LATE_TAGS = {
  timer: 'wait:late',
  limit: 'wait:month-end',
  expiry: 'wait:expiry',
  halfway: 'wait:halfway',
};

/** The length of `wait:late` in a saved schedule, if no timer is pending. */
const THIRTY_ONE_DAYS = 31 * 24 * HOUR;

/** Beside a server, whose clock also runs by itself, times that differ by less than this are not told apart. */
export const SERVER_GRAIN = 1000;

/** Beside PostgreSQL, a late start ends this long before the end of a month, so that the server is still in that month too. */
const MAX_DRIFT = 10_000;

/** A wait beside a real server ends after this many timers of packages, because an interval never does. */
const MAX_PACKAGE_TIMERS = 100;

/** A call that a fake or a server could serve now, or whose response could arrive. */
interface PendingCall {
  readonly call: object;
  readonly isAnswered: boolean;
  readonly seemsSynchronous?: (() => boolean) | undefined;
  readonly text: () => string;
}

/** How far the code had got with its use of the clock at some point. */
type Mark = Readonly<Record<'readings' | 'timers', number>>;

export class WaitSteps {
  /** Whether the code or a server has had a timer, other than those that drivers keep for their idle connections. */
  hasTimers = false;
  readonly #context: StepContext;
  readonly #timerSteps: TimerSteps;
  readonly #settings: TaskSettings;
  #unit: LateStart | undefined;
  #period: SlowPeriod<object> | undefined;
  /** The circumstances of the present point, as `enabled` has found them. At most one of them is set. */
  #lull: Lull | undefined;
  #race: (Race<object> & { readonly pending: readonly PendingCall[] }) | undefined;
  /** Set from the step `LOOK` until the next one. */
  #looked: (Lifetimes & { readonly savedKey: string | undefined }) | undefined;
  #step: NamedStep | undefined;
  /** Where time could have passed before the last step, and before its response. */
  #before: { site: () => WaitSite; mark: Mark } | undefined;
  #beforeResponse: { site: () => WaitSite; mark: Mark; hasTimer: boolean } | undefined;

  constructor(context: StepContext, timerSteps: TimerSteps, settings: TaskSettings) {
    this.#context = context;
    this.#timerSteps = timerSteps;
    this.#settings = settings;
  }

  /**
   * @param ready the steps of the tasks, the servers, the fakes and the timers
   * @param running those of them that keep the clock from moving
   * @param stopsClock whether only a pause may move it
   */
  enabled(
    ready: readonly EnabledStep[],
    running: readonly EnabledStep[],
    stopsClock: boolean,
  ): readonly EnabledStep[] {
    const isCalm = running.every(isStart);
    // A slow call would also make a task late that has not begun.
    const mayBeSlow = this.#settings.lateStart > 0 || !running.some(isStart);
    if (isCalm && this.#settings.lateStart > 0)
      this.hasTimers ||= this.#timerSteps.hasVisibleDeadline;
    this.#lull = isCalm && !stopsClock ? this.#lullIn(ready) : undefined;
    this.#race = !isCalm && !stopsClock && mayBeSlow ? this.#raceIn() : undefined;
    return this.#lull ? this.#lateStarts(this.#lull) : this.#slowCalls();
  }

  #lullIn(ready: readonly EnabledStep[]): Lull | undefined {
    const { environment, servers, hasBudget } = this.#context;
    const absent = ready.filter((step) => isStart(step) || step.tag === 'restart').map(actorNameOf);
    if (absent.length === 0 || !(this.#unit || hasBudget(LATE_START))) return undefined;
    const origin = this.#origin + (servers.clock.hasDrift ? MAX_DRIFT : 0);
    const lull = { absent, now: environment.time, origin, next: this.#timerSteps.nextDeadline };
    return lull.next > lull.now && (hasBudget(LATE_START) || continues(this.#unit, lull))
      ? lull
      : undefined;
  }

  #raceIn() {
    const { environment, hasBudget } = this.#context;
    if (!this.#period && !hasBudget(SLOW_CALL)) return undefined;
    const pending = slowAmong(callsUnderWay(this.#context), this.#period);
    // No time passes during a call that is synchronous in reality.
    if (pending.length === 0 || pending.some((call) => call.seemsSynchronous?.())) return undefined;
    const timers = this.#timerSteps.deadlines;
    this.hasTimers ||= timers.some(({ wait }) => wait > 1);
    const next = timers.length > 0 ? this.#timerSteps.nextDeadline : Infinity;
    const { longestCall } = this.#settings;
    return {
      pending,
      calls: pending.map(({ call }) => call),
      now: environment.time,
      longestCall,
      timers,
      next,
    };
  }

  /** The date at the virtual time 0. */
  get #origin(): number {
    const { hasServers, startDate } = this.#context.environment;
    return hasServers ? startDate : START;
  }

  #allowance<Unit>(budget: TimingBudget, unit: Unit | undefined): Allowance<Unit> {
    const { hasBudget, caveats } = this.#context;
    return { hasBudget: hasBudget(budget), unit, onLimit: (caveat) => caveats.add(caveat) };
  }

  #lateStarts(lull: Lull): readonly EnabledStep[] {
    if (this.#looked === undefined) return [];
    const { savedKey, changes = [] } = this.#looked;
    const { hasServers, log } = this.#context.environment;
    // Beside a server, the real time moves the changes, so the moment before one would not stay there.
    const lifetimes = {
      ...this.#looked,
      changes: hasServers ? changes : changes.flatMap((time) => [time - 1, time]),
    };
    const stepOf = (tag: string, { time, isCharged, unit }: PossibleWait<LateStart>) =>
      waitStep(tag, isCharged && LATE_START, () => {
        this.#unit = unit;
        log.add(undefined, () => lateText(time - lull.now, lull.absent));
        return this.#passTo(time);
      });
    return lateStartsIn(lull, this.#allowance(LATE_START, this.#unit), lifetimes).flatMap(
      (wait) => {
        const { kind, time } = wait;
        const step = stepOf(
          kind === 'change' ? (savedKey ?? keyOfWaitUntil(LATE_START, time)) : LATE_TAGS[kind],
          wait,
        );
        // With a real server, a timer fires in the step that makes it due, so beginning just before it takes another step.
        if (!hasServers || kind !== 'timer' || time - 1 <= lull.now) return step;
        return [step, stepOf('wait:almost', { ...wait, time: time - 1, unit: undefined })];
      },
    );
  }

  #slowCalls(): readonly EnabledStep[] {
    const race = this.#race;
    if (race === undefined || (race.timers.length === 0 && !this.#looked)) return [];
    const { environment, current } = this.#context;
    const { longestCall } = this.#settings;
    const texts = () => race.pending.map(({ text, isAnswered }) => callText(text(), isAnswered));
    const waits = slowCallsIn(race, this.#allowance(SLOW_CALL, this.#period), () => this.#looked);
    return waits.map(({ kind, time, isCharged, unit }) => {
      const tag = kind === 'change' ? keyOfWaitUntil(SLOW_CALL, time) : `${SLOW_TIMER}-${kind}`;
      return waitStep(kind === 'timer' ? SLOW_TIMER : tag, isCharged && SLOW_CALL, async () => {
        this.#period = unit;
        const { shorterCall = longestCall } = environment.mode;
        const end = Math.max(
          race.now,
          Math.min(time, (unit?.limit ?? Infinity) - longestCall + shorterCall),
        );
        const text = (until: number) => slowText(until - race.now, texts());
        const line = environment.log.add(undefined, () => text(end));
        await this.#passTo(end);
        if (line && environment.time < end) line.text = text(environment.time);
        // No timer has interrupted anything, so letting another task run meanwhile is a preemption.
        if (kind !== 'timer') this.#context.switchTo(current);
      });
    });
  }

  /** Moves the clock. The timers of packages fire on time, and the wait ends early at a timer that the code starts meanwhile. */
  async #passTo(time: number): Promise<void> {
    const { environment, servers, caveats } = this.#context;
    servers.clock.hasWaited = true;
    for (let count = 0; count < MAX_PACKAGE_TIMERS; count++) {
      const next = Math.min(time, this.#timerSteps.nextDeadline);
      const isLast = next === time || this.#timerSteps.deadlines.some(({ due }) => due <= next);
      await this.#timerSteps.waitUntil(next);
      if (isLast || !environment.hasServers) return;
    }
    caveats.add(MANY_PACKAGE_TIMERS);
  }

  /** A task or request stalls, or else one that sleeps: for an hour, or with fakes alone also until a timer is due. */
  pauses(running: readonly EnabledStep[], isWaiting: boolean): readonly EnabledStep[] {
    const { environment, tasks, current, hasBudget } = this.#context;
    if (!hasBudget('pause')) return [];
    const sleepers = tasks.filter(
      (task) => (isWaiting || running[0]) && this.#timerSteps.visibleTimers(task).length > 0,
    );
    const runners = running.flatMap(({ actor }) => (actor?.task.hasStarted ? actor : []));
    const actors = runners[0] ? runners : sleepers.map((task) => ({ task, call: task.call }));
    // All clocks advance together, so it only matters to the reader who is paused.
    const actor = actors.find(({ task }) => task === current?.task) ?? actors[0];
    if (actor === undefined) return [];
    const timers = environment.hasServers ? [] : this.#timerSteps.deadlines.map(({ due }) => due);
    return pauseLengthsIn({ now: environment.time, timers }).map((length) => {
      const text = `is paused for ${pauseText(length)}`;
      const take = async () => {
        this.#context.log(actor, () => text);
        await this.#timerSteps.waitUntil(environment.time + length);
        this.#context.switchTo(undefined);
      };
      return { actor, kind: 'fault', budget: 'pause', tag: 'pause', label: text, take };
    });
  }

  /** Whether `look` may add waits to the steps. */
  get canLook(): boolean {
    return !this.#looked && (this.#lull ?? this.#race) !== undefined;
  }

  /** The step `LOOK`. @param key the wait that a saved schedule names next */
  look(key?: string): NamedStep {
    const take = async () => {
      const { hasServers, time: now, mode } = this.#context.environment;
      const expiries = await this.#readExpiries();
      const isNew = (time: number) =>
        !hasServers || expiries.every((end) => Math.abs(end - time) > SERVER_GRAIN);
      const changes = mode.changes?.[this.#lull ? LATE_START : SLOW_CALL].filter(isNew) ?? [];
      const [, until] = /until-([\d.]+)/.exec(key ?? '') ?? [];
      const isMonth = key === LATE_TAGS.timer && this.#lull?.next === Infinity;
      const saved = isMonth ? [now + THIRTY_ONE_DAYS] : until ? [Number(until)] : [];
      this.#looked = { expiries, changes, saved, savedKey: key };
      this.#before = this.#beforeResponse = undefined;
    };
    return { key: LOOK, actor: undefined, kind: 'choice', label: '', take };
  }

  async #readExpiries(): Promise<readonly number[]> {
    const { servers, fakes, environment } = this.#context;
    const data = runAs(fakes.runtime, () => Object.values(fakes.byName).map(serialiseLiveValue));
    const ofServers = environment.hasServers ? await servers.readExpiries() : [];
    return [
      ...storedTimesIn(JSON.stringify(data), this.#origin),
      ...ofServers.map((time) => environment.start + time),
    ];
  }

  /** Call it before each step other than `LOOK`. */
  beginStep(step: NamedStep): void {
    const [race, previous] = [this.#race, this.#step];
    this.#step = step;
    this.#looked = this.#lull = this.#race = this.#beforeResponse = undefined;
    const stall = race && longestStallIn(race, this.#allowance(SLOW_CALL, this.#period));
    const followsStall = previous?.tag?.startsWith(`${SLOW_TIMER}-`);
    const isCandidate =
      stall && !followsStall && !this.#owedResponse && !step.tag?.startsWith('wait');
    this.#before = isCandidate ? this.#markSite(step, stall.time) : undefined;
  }

  #markSite(step: NamedStep, last: number) {
    const { environment, tasks } = this.#context;
    const { time: now, timerCount } = environment;
    const site = (): WaitSite => {
      const key = String([now, step.key, step.label, tasks.map(({ steps }) => steps)]);
      return { budget: SLOW_CALL, actors: [actorNameOf(step)], now, last, key };
    };
    return { site, mark: { readings: this.readings, timers: timerCount } };
  }

  /** Call it when a request has taken effect. It returns whether the response is slow, and must not be delivered in this step. */
  async holdsResponse(actor: TaskActor, call: object): Promise<boolean> {
    const { environment, hasBudget } = this.#context;
    const { longestCall } = this.#settings;
    const step = this.#step;
    const { time: now, mode } = environment;
    if (step?.hasSlowResponse)
      this.#period = newPeriod({ calls: [call], now, longestCall }, this.#period);
    if (!step || step.budget || !hasBudget(SLOW_CALL) || longestCall === 0)
      return step?.hasSlowResponse === true;
    const last = Math.min(
      now + longestCall,
      ...this.#timerSteps.deadlines.map(({ due }) => due - 1),
    );
    const hasTimer = this.#timerSteps.visibleTimers(actor.task).some(({ wait }) => wait > 1);
    const { site, mark } = this.#markSite(step, last);
    this.#beforeResponse = { site, mark, hasTimer };
    if (mode.isSlowAfter && last > now) await this.#probeUntil(last);
    return false;
  }

  /** In a probe, lets as much time pass before the next step as any one wait could. */
  async linger(): Promise<void> {
    const stall =
      this.#race && longestStallIn(this.#race, this.#allowance(SLOW_CALL, this.#period));
    const time = this.#lull ? endOfLull({ ...this.#lull, next: Infinity }) : stall?.time;
    if (time !== undefined) await this.#probeUntil(time);
  }

  async #probeUntil(time: number): Promise<void> {
    const { current, environment } = this.#context;
    const { isSlowAfter, onExpiry } = environment.mode;
    const isPassed = (end: number) => end > environment.time && end < time;
    if (onExpiry && (await this.#readExpiries()).some(isPassed)) onExpiry();
    if (!isSlowAfter?.(this.readings)) return;
    await this.#passTo(time);
    await this.#context.settle();
    this.#context.switchTo(current);
  }

  /** How often the code, the fakes and the servers have read the clock, other than by starting a timer. */
  get readings(): number {
    return this.#context.environment.readings + this.#context.servers.clock.readings;
  }

  /** A new timer counts too, because the code may read the clock when it fires, and no call need be under way then. */
  #hasReadSince({ readings, timers }: Mark): boolean {
    if (this.readings > readings) return true;
    return readings > 0 && this.#timerSteps.deadlines.some(({ id = -1 }) => id >= timers);
  }

  /** Where time could pass now, before anything begins. */
  get lullSite(): WaitSite | undefined {
    if (this.#lull === undefined || this.#looked) return undefined;
    const { absent, now } = this.#lull;
    return {
      budget: LATE_START,
      actors: absent,
      now,
      last: endOfLull(this.#lull),
      key: String([now, absent]),
    };
  }

  /** Where time could have passed before the last step, if that has read the clock. Time commutes with all other steps. */
  get readingSite(): WaitSite | undefined {
    return this.#before && this.#hasReadSince(this.#before.mark) ? this.#before.site() : undefined;
  }

  /** The same for the response in the last step. */
  get responseSite(): WaitSite | undefined {
    const before = this.#beforeResponse;
    return before && (before.hasTimer || this.#hasReadSince(before.mark))
      ? before.site()
      : undefined;
  }

  /** The call whose response is slow, until time has passed. */
  get #owedResponse(): object | undefined {
    return this.#period && isUnused(this.#period) ? this.#period.calls[0] : undefined;
  }

  /** After `LOOK`, the waits that it has added. */
  waitsAmong(steps: readonly NamedStep[]): readonly NamedStep[] | undefined {
    const isNew = ({ tag }: NamedStep) =>
      tag?.startsWith('wait:') && (tag !== SLOW_TIMER || this.#owedResponse);
    return this.#looked && steps.filter(isNew);
  }

  /** The steps for the search, in which `LOOK` takes the place of a slow response until time has passed. */
  withoutEarlyResponse(steps: readonly NamedStep[]): readonly NamedStep[] {
    const [owed, race] = [this.#owedResponse, this.#race];
    if (owed === undefined) return steps;
    const canWait =
      race && slowCallsIn(race, this.#allowance(SLOW_CALL, this.#period), () => ({})).length > 0;
    const others = steps.flatMap((step) => {
      if (step.response !== owed) return step.tag === SLOW_TIMER ? [] : step;
      return canWait && isNonFault(step) ? { ...step, key: LOOK } : [];
    });
    return others.some(isNonFault) ? others : steps;
  }

  /** Whether a step serves a call that has been slow. */
  isSlow({ request }: EnabledStep): boolean {
    return request !== undefined && this.#period?.calls.includes(request) === true;
  }
}

function waitStep(
  tag: string,
  budget: TimingBudget | false,
  take: () => Promise<void>,
): EnabledStep {
  const step = { actor: undefined, kind: 'fault', tag, label: '', take } as const;
  return budget ? { ...step, budget } : step;
}

/** The calls of living tasks that a fake or a server could serve now, and those whose responses could arrive. */
function callsUnderWay({ fakes, servers }: StepContext): readonly PendingCall[] {
  const ofFakes = [...fakes.calls]
    .filter(({ task, isInvoked, outcome }) => !task.isDown && (!isInvoked || outcome))
    .map((call) => ({
      call,
      isAnswered: call.isInvoked === true,
      text: call.text,
      seemsSynchronous: call.seemsSynchronous,
    }));
  const ofServers = servers.connections.toSorted(byAge).flatMap(({ isHalfOpen, next, pending }) => {
    const call = next ?? (pending?.response && pending.request);
    if (isHalfOpen || call?.task?.isDown !== false) return [];
    return { call, isAnswered: next === undefined, text: () => shortenStatement(call.text) };
  });
  return [...ofFakes, ...ofServers];
}

const MANY_PACKAGE_TIMERS = `A slow call outlasted at most ${MAX_PACKAGE_TIMERS} timers of packages.`;
