/**
 * The steps in which time passes although something could happen first, in re-executed code. `tasks/waits.ts` has the rule.
 *
 * Most waits are not listed with the other steps: only taking a step shows whether it reads the clock, and asking the servers for their
 * expiries is slow. The search therefore learns afterwards where time could have passed (`WaitSite`). In a later execution it takes the
 * step `LOOK` there, which changes nothing but adds the waits to the list.
 */

import { LIMITS } from '../../language/spec/async-limits.ts';
import {
  LATE_START,
  SLOW_CALL,
  TIMING_BUDGETS,
  type TimingBudget,
} from '../../language/spec/timing-budgets.ts';
import { keyOfWait, type NamedWait, stopsAtIdleTimer } from '../../search/trace/wait-names.ts';
import { CYCLE } from '../tasks/moments.ts';
import type { TaskSettings } from '../tasks/settings.ts';
import { HOUR } from '../tasks/time.ts';
import { lateText, PAST_INTERVALS, passedText, slowText } from '../tasks/wait-text.ts';
import {
  type Allowance,
  endOfLull,
  horizonOf,
  isUnused,
  type LateStart,
  type Lifetimes,
  type Lull,
  lateStartsIn,
  longestStallIn,
  mayStartLate,
  newPeriod,
  type PossibleWait,
  type Race,
  type SlowPeriod,
  slowAmong,
  slowCallsIn,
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
import {
  type CallUnderWay,
  callsUnderWay,
  originOf,
  passTimers,
  passTo,
  probeUntil,
  readExpiries,
  type TimedContext,
} from './passing-time.ts';
import type { QuietIntervals } from './quiet-intervals.ts';
import { isApartFrom, markSite, type PendingSite, type WaitSite } from './wait-sites.ts';

/** Beside PostgreSQL, a late start ends this long before the end of a month, so that the server is still in that month too. */
const MAX_DRIFT = 10_000;

/** The length of a saved late start until a timer, if no timer is pending. */
const THIRTY_ONE_DAYS = 31 * 24 * HOUR;

type LiveRace = Race<object> & { readonly pending: readonly CallUnderWay[] };

export class WaitSteps {
  /** Whether the code or a server has had a timer, other than those that drivers keep for their idle connections. */
  hasTimers = false;
  readonly #context: TimedContext;
  readonly #intervals: QuietIntervals;
  readonly #settings: TaskSettings;
  #unit: LateStart | undefined;
  #period: SlowPeriod<object> | undefined;
  /** The circumstances of the present point, as `enabled` has found them. At most one of them is set. */
  #lull: Lull | undefined;
  #race: LiveRace | undefined;
  /** Set from the step `LOOK` until the next one. */
  #looked: (Lifetimes & { readonly named: NamedWait | undefined }) | undefined;
  #step: NamedStep | undefined;
  #before: PendingSite | undefined;
  #beforeResponse: PendingSite | undefined;

  constructor(context: TimedContext, intervals: QuietIntervals, settings: TaskSettings) {
    this.#context = context;
    this.#intervals = intervals;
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
      this.hasTimers ||= this.#context.timerSteps.hasVisibleDeadline;
    this.#lull = isCalm && !stopsClock ? this.#lullIn(ready) : undefined;
    this.#race = !isCalm && !stopsClock && mayBeSlow ? this.#raceIn() : undefined;
    const steps = this.#lull ? this.#lateStarts(this.#lull) : this.#slowCalls(this.#race);
    return [...steps, ...this.#passes(), ...this.#pastIntervals()];
  }

  /** The late starts that pass more timers than a unit lasts for. The trace has one line for each. */
  #passes(): readonly EnabledStep[] {
    const [lull, context, { named } = {}] = [this.#lull, this.#context, this.#looked];
    if (!lull || !this.#looked || !context.hasBudget(LATE_START)) return [];
    const { mode, log } = context.environment;
    const surveyed = mode.changes?.passes[this.#passKey(lull) ?? ''] ?? [];
    const times = named?.kind === 'pass' && named.at !== undefined ? [named.at] : surveyed;
    return times.map((at) =>
      waitStep({ budget: LATE_START, kind: 'pass', at }, true, async () => {
        this.#unit = undefined;
        const [line, { length }] = [log.add(undefined, () => ''), log.lines];
        const timers = await passTimers(context, at);
        log.lines.length = length;
        if (line) line.text = passedText(context.environment.time, lull, timers);
        context.switchTo(undefined);
      }),
    );
  }

  #passKey({ now, absent }: Lull): string | undefined {
    const { timerSteps, budgetLeft } = this.#context;
    const timers = timerSteps.deadlines.flatMap(({ id, wait }) => (id === undefined ? [] : wait));
    const isFirstWait = TIMING_BUDGETS.every(
      (budget) => budgetLeft(budget) === this.#settings[budget],
    );
    return isFirstWait && timers.length > 0 ? String([now, absent, timers]) : undefined;
  }

  /** The waits that become possible if the intervals without a ref are quiet. */
  #pastIntervals(): readonly EnabledStep[] {
    const [lull, race, { timerSteps }] = [this.#lull, this.#race, this.#context];
    const intervals = lull || race ? timerSteps.housekeeping : [];
    const firstRound = Math.min(...intervals.map(({ due }) => due));
    if (firstRound === Infinity || firstRound <= this.#context.environment.time) return [];
    const next = timerSteps.nextEventPastIntervals;
    const horizon = horizonOf(intervals);
    if (lull) return this.#lateStarts({ ...lull, next, horizon }, firstRound);
    const timers = timerSteps.deadlines.filter(({ id }) => intervals.every((one) => one.id !== id));
    const isHeldBack = race && timers.length < race.timers.length;
    return isHeldBack ? this.#slowCalls({ ...race, timers, next }, firstRound, horizon) : [];
  }

  #lullIn(ready: readonly EnabledStep[]): Lull | undefined {
    const { environment, servers, hasBudget, timerSteps } = this.#context;
    const absent = ready.filter((step) => isStart(step) || step.tag === 'restart').map(actorNameOf);
    if (absent.length === 0 || !(this.#unit || hasBudget(LATE_START))) return undefined;
    const origin = originOf(this.#context) + (servers.clock.hasDrift ? MAX_DRIFT : 0);
    const named = this.#looked?.named;
    const next = named && stopsAtIdleTimer(named) ? timerSteps.nextDeadline : timerSteps.nextEvent;
    const lull = { absent, now: environment.time, origin, next };
    return mayStartLate(lull, this.#allowance(LATE_START, this.#unit)) ? lull : undefined;
  }

  #raceIn() {
    const { environment, hasBudget } = this.#context;
    if (!this.#period && !hasBudget(SLOW_CALL)) return undefined;
    const pending = slowAmong(callsUnderWay(this.#context), this.#period);
    // No time passes during a call that is synchronous in reality.
    if (pending.length === 0 || pending.some((call) => call.seemsSynchronous?.())) return undefined;
    const timers = this.#context.timerSteps.deadlines;
    this.hasTimers ||= timers.some(({ wait }) => wait > 1);
    const next = timers.length > 0 ? this.#context.timerSteps.nextDeadline : Infinity;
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

  #allowance<Unit>(budget: TimingBudget, unit: Unit | undefined): Allowance<Unit> {
    const { budgetLeft, onLimit } = this.#context;
    return { left: budgetLeft(budget), unit, onLimit };
  }

  /** @param firstRound if set, lists only the waits that pass this round of a quiet interval */
  #lateStarts(lull: Lull, firstRound = -Infinity): readonly EnabledStep[] {
    if (this.#looked === undefined) return [];
    const { named, changes = [] } = this.#looked;
    const { hasServers, log } = this.#context.environment;
    // Beside a server, the real time moves the changes, so the moment before one would not stay there.
    const lifetimes = {
      ...this.#looked,
      changes: hasServers ? changes : changes.flatMap((time) => [time - 1, time]),
    };
    const passesIdle = lull.next > this.#context.timerSteps.nextDeadline;
    const passesIntervals = firstRound > -Infinity;
    const stepOf = (wait: PossibleWait<LateStart>) => {
      const { kind, time } = wait;
      const at = kind === 'date' ? (lull.origin + time) % CYCLE : timeInName(wait);
      const isSaved = kind === 'change' && named?.kind === 'timer';
      const name: NamedWait = isSaved ? named : { budget: LATE_START, kind, at };
      return waitStep({ ...name, passesIdle, passesIntervals }, wait.isCharged, () => {
        this.#unit = wait.unit;
        log.add(undefined, () => lateText(wait, lull) + (passesIntervals ? PAST_INTERVALS : ''));
        return this.#passTo(time, passesIntervals);
      });
    };
    return lateStartsIn(lull, this.#allowance(LATE_START, this.#unit), lifetimes).flatMap(
      (wait) => {
        const { kind, time } = wait;
        if (time <= firstRound) return [];
        // With a real server, a timer fires in the step that makes it due, so beginning just before it takes another step.
        if (!hasServers || kind !== 'timer' || time - 1 <= lull.now) return stepOf(wait);
        return [stepOf(wait), stepOf({ ...wait, kind: 'almost', time: time - 1, unit: undefined })];
      },
    );
  }

  #slowCalls(
    race: LiveRace | undefined,
    firstRound = -Infinity,
    horizon = Infinity,
  ): readonly EnabledStep[] {
    if (race === undefined) return [];
    const { environment, current } = this.#context;
    const { longestCall } = this.#settings;
    const waits = slowCallsIn(race, this.#allowance(SLOW_CALL, this.#period), () => this.#looked);
    const passesIntervals = firstRound > -Infinity;
    return waits.flatMap((wait) => {
      const { kind, time, isCharged, unit } = wait;
      if (time > horizon) this.#context.onLimit(LIMITS.quietRounds);
      if (time <= firstRound || time > horizon) return [];
      const name: NamedWait = { budget: SLOW_CALL, kind, at: timeInName(wait), passesIntervals };
      return waitStep(name, isCharged, async () => {
        this.#period = unit;
        const { shorterCall = longestCall } = environment.mode;
        const end = Math.max(
          race.now,
          Math.min(time, (unit?.limit ?? Infinity) - longestCall + shorterCall),
        );
        const text = (until: number) =>
          slowText(until - race.now, race.pending, (call) => call.text()) +
          (passesIntervals ? PAST_INTERVALS : '');
        const line = environment.log.add(undefined, () => text(end));
        await this.#passTo(end, passesIntervals);
        if (line && environment.time < end) line.text = text(environment.time);
        // No timer has interrupted anything, so letting another task run meanwhile is a preemption.
        if (kind !== 'timer') this.#context.switchTo(current);
      });
    });
  }

  async #passTo(time: number, passesIntervals: boolean): Promise<void> {
    if (passesIntervals) await this.#intervals.passBefore(time);
    if (passesIntervals) this.#context.switchTo(undefined);
    if (!this.#intervals.isContradicted) await passTo(this.#context, time);
  }

  /** Whether `look` may add waits to the steps. */
  get canLook(): boolean {
    return !this.#looked && (this.#lull ?? this.#race) !== undefined;
  }

  /** The step `LOOK`. @param named the wait that a saved schedule names next */
  look(named?: NamedWait): NamedStep {
    const take = async () => {
      const { hasServers, mode } = this.#context.environment;
      const expiries = await readExpiries(this.#context);
      const isNew = (time: number) => !hasServers || isApartFrom(expiries, time);
      const changes = mode.changes?.[this.#lull ? LATE_START : SLOW_CALL].filter(isNew) ?? [];
      const phases = mode.changes?.phases ?? [];
      this.#looked = { expiries, changes, phases, ...(named && this.#momentOf(named)), named };
      this.#before = this.#beforeResponse = undefined;
    };
    return { key: LOOK, actor: undefined, kind: 'choice', label: '', take };
  }

  /** The moment that a name stands for, if a search might not try it. */
  #momentOf({ budget, kind, at }: NamedWait): Lifetimes {
    const { environment, timerSteps } = this.#context;
    if (kind === 'pass') return {};
    if (at !== undefined) return kind === 'date' ? { phases: [at] } : { saved: [at] };
    const isOpenEnded = budget === LATE_START && this.#lull && timerSteps.nextDeadline === Infinity;
    return kind === 'timer' && isOpenEnded ? { saved: [environment.time + THIRTY_ONE_DAYS] } : {};
  }

  get #followsStall(): boolean {
    const wait = this.#step?.wait;
    return wait?.budget === SLOW_CALL && wait.kind !== 'timer';
  }

  /** All that earlier waits mean for later ones, as plain data. Points with equal histories are merged unless this tells them apart. */
  get state(): unknown {
    const { fakes, environment } = this.#context;
    const period = this.#period;
    const calls = [...fakes.calls].map((call) => period?.calls.includes(call));
    const lasts =
      period && (calls.includes(true) || environment.time < period.until || isUnused(period));
    return [this.#unit, lasts ? { ...period, calls } : undefined, this.#followsStall];
  }

  /** Call it before each step other than `LOOK`. */
  beginStep(step: NamedStep): void {
    const [race, followsStall] = [this.#race, this.#followsStall];
    this.#step = step;
    this.#looked = this.#lull = this.#race = this.#beforeResponse = undefined;
    const stall = race && longestStallIn(race, this.#allowance(SLOW_CALL, this.#period));
    const isCandidate = stall && !followsStall && !this.#owedResponse && !step.wait;
    this.#before = isCandidate ? markSite(this.#context, step, stall.time) : undefined;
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
      ...this.#context.timerSteps.deadlines.map(({ due }) => due - 1),
    );
    const hasTimer = this.#context.timerSteps
      .visibleTimers(actor.task)
      .some(({ wait }) => wait > 1);
    const mayAddUp = this.#context.budgetLeft(SLOW_CALL) > 1;
    this.#beforeResponse = markSite(this.#context, step, last, hasTimer || mayAddUp);
    if (mode.isSlowAfter && !mode.shorterCall && last > now) await probeUntil(this.#context, last);
    return false;
  }

  /** In a probe, lets as much time pass before the next step as any one wait could. */
  async linger(): Promise<void> {
    const stall =
      this.#race && longestStallIn(this.#race, this.#allowance(SLOW_CALL, this.#period));
    const time = this.#lull ? endOfLull({ ...this.#lull, next: Infinity }) : stall?.time;
    if (time !== undefined) await probeUntil(this.#context, time);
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
      passKey: this.#passKey(this.#lull),
      needsReading: this.#lull.next === Infinity,
    };
  }

  /** Where time could have passed before the last step. */
  get readingSite(): WaitSite | undefined {
    return this.#before?.();
  }

  /** The same for the response in the last step. */
  get responseSite(): WaitSite | undefined {
    return this.#beforeResponse?.();
  }

  /** The call whose response is slow, until time has passed. */
  get #owedResponse(): object | undefined {
    return this.#period && isUnused(this.#period) ? this.#period.calls[0] : undefined;
  }

  /** After `LOOK`, the waits that it has added. */
  waitsAmong(steps: readonly NamedStep[]): readonly NamedStep[] | undefined {
    const isNew = (step: NamedStep) => step.wait && (!isAlwaysListed(step) || this.#owedResponse);
    return this.#looked && steps.filter(isNew);
  }

  /** The steps for the search, in which `LOOK` takes the place of a slow response until time has passed. */
  withoutEarlyResponse(steps: readonly NamedStep[]): readonly NamedStep[] {
    const [owed, race] = [this.#owedResponse, this.#race];
    if (owed === undefined) return steps;
    const canWait =
      race && slowCallsIn(race, this.#allowance(SLOW_CALL, this.#period), () => ({})).length > 0;
    const others = steps.flatMap((step) => {
      if (step.response !== owed) return isAlwaysListed(step) ? [] : step;
      return canWait && isNonFault(step) ? { ...step, key: LOOK } : [];
    });
    return others.some(isNonFault) ? others : steps;
  }

  /** Whether a step serves a call that has been slow. */
  isSlow({ request }: EnabledStep): boolean {
    return request !== undefined && this.#period?.calls.includes(request) === true;
  }
}

/** The wait of a slow call for the next timer matters whatever the next step is, so it needs no `LOOK`. */
const isAlwaysListed = ({ wait }: EnabledStep): boolean =>
  wait?.budget === SLOW_CALL && wait.kind === 'timer';

/** A replay does not bisect, so the name of a wait until a change has the time. */
const timeInName = ({ kind, time }: PossibleWait<unknown>) =>
  kind === 'change' ? time : undefined;

function waitStep(wait: NamedWait, isCharged: boolean, take: () => Promise<void>): EnabledStep {
  const tag = keyOfWait(wait);
  const step = { actor: undefined, kind: 'fault', tag, label: '', wait, take } as const;
  return isCharged ? { ...step, budget: wait.budget } : step;
}
