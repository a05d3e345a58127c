/**
 * Prepares the search with late starts and slow calls, from the executions without them. A probe decides whether time matters at all,
 * bisection finds the times at which the code takes another course, and a sample of dates shows whether it follows the calendar.
 */

import { getOrCreate } from '../../../language/collections.ts';
import { LATE_START, SLOW_CALL } from '../../../language/spec/timing-budgets.ts';
import { uniqueBy } from '../../../language/values/sort-by-key.ts';
import { bisectCalls } from '../../../search/trace/excluding-call.ts';
import type { Trace } from '../../../search/trace/trace.ts';
import { keyOfPhase, keyOfWaitUntil, waitNamed } from '../../../search/trace/wait-names.ts';
import {
  COURSE_LENGTH,
  type Course,
  CYCLE,
  changesOfCourse,
  PHASES,
  phasesThatMatter,
  ROUND_LENGTHS,
} from '../../tasks/moments.ts';
import { LOOK } from '../enabled-step.ts';
import type { Execution } from '../execution.ts';
import { readExpiries, readingsOf } from '../passing-time.ts';
import { isApartFrom, SERVER_GRAIN, type WaitSite } from '../wait-sites.ts';
import { behaviourOf, courseOf, follow, hasSeenDate, outcomeOf } from './courses.ts';
import { Divergence, PrefixPolicy, ReplayPolicy } from './policies.ts';
import { RequestMoments } from './request-moments.ts';
import type { Runner } from './runner.ts';
import { type Choice, pathTo, type Schedules } from './schedules.ts';

/** Each change is another wait at every site. */
const MAX_CHANGES = 8;

/** A cache of a driver may have been cold. */
const PROBE_ATTEMPTS = 2;

/** The number of readings for a probe in which no time passes, and which only looks for stored expiries. */
const NEVER = -1;

const PROBED =
  'Late starts and slow calls were only probed, because no interleaving behaved differently when time passed.';

interface ProbedWaits {
  /** The number of readings after which time passes, if not after all. */
  readonly only?: number;
  /** How long each wait lasts, if not as long as it can. */
  readonly length?: number;
}

/** All that the survey needs of one execution, which may have run in another process. */
export interface ClockUse {
  readonly hasTimers: boolean;
  readonly readings: number;
  readonly outcome: string | undefined;
}

export async function clockUseOf(execution: Execution, needsOutcome: boolean): Promise<ClockUse> {
  const { hasTimers } = execution.waits;
  const isIgnored = execution.environment.network || execution.isImpossible;
  const readings = isIgnored ? 0 : readingsOf(execution);
  const isProbed = needsOutcome && readings > 0 && !hasTimers;
  return { hasTimers, readings, outcome: isProbed ? await outcomeOf(execution) : undefined };
}

export class WaitSurvey {
  readonly #runner: Runner;
  readonly #prober: Runner;
  readonly #schedules: Schedules;
  #hasTimers = false;
  #hasReadings = false;
  #hasServers = false;
  /** The executions that have read the clock. */
  readonly #executions: { last: Choice | undefined; outcome: string; readings: number }[] = [];
  /** Many of them have the same outcome, of which one copy is enough. */
  readonly #outcomes = new Map<string, string>();

  /** @param prober a runner with the same properties, whose verdicts and findings do not count */
  constructor(runner: Runner, prober: Runner, schedules: Schedules) {
    this.#runner = runner;
    this.#prober = prober;
    this.#schedules = schedules;
  }

  get needsWaits(): boolean {
    const usesTime = this.#hasReadings || this.#hasTimers || this.#isOnNetwork;
    return usesTime && this.#schedules.heldWaits.length > 0;
  }

  get #isOnNetwork(): boolean {
    return this.#schedules.heldWaits[0]?.level !== undefined;
  }

  /** Whether the probe may still be needed. */
  get needsOutcomes(): boolean {
    return !this.#hasTimers;
  }

  /** Call it at the end of each execution. */
  async note(execution: Execution, last: Choice | undefined): Promise<void> {
    this.#hasServers = execution.environment.hasServers;
    const needsOutcome = this.needsOutcomes && this.#schedules.heldWaits.length > 0;
    this.add(await clockUseOf(execution, needsOutcome), last);
  }

  add({ hasTimers, readings, outcome: text }: ClockUse, last: Choice | undefined): void {
    this.#hasTimers ||= hasTimers;
    this.#hasReadings ||= readings > 0;
    if (text === undefined || this.#schedules.heldWaits.length === 0) return;
    const outcome = getOrCreate(this.#outcomes, text, () => text);
    this.#executions.push({ last, readings, outcome });
  }

  /** Queues the waits, unless the probe finds that they change nothing. @param isUndecided whether a property has no verdict yet */
  async releaseWaits(
    isUndecided: (name: string) => boolean,
    mustStop: () => boolean,
  ): Promise<void> {
    if (this.#isOnNetwork) return this.#releaseLateRequests(mustStop);
    const phases = this.#hasReadings ? await this.#findPhases(isUndecided, mustStop) : [];
    if (!this.#hasTimers && phases.length === 0 && (await this.ignoresTime(isUndecided, mustStop)))
      return void this.#runner.evidence.caveats.add(PROBED);
    const changes = this.#hasReadings ? await this.#findChanges(mustStop) : undefined;
    this.#runner.changes = changes && { ...changes, phases };
    this.#schedules.releaseWaits();
  }

  async #releaseLateRequests(mustStop: () => boolean): Promise<void> {
    const moments = new RequestMoments(this.#runner);
    const waits: Choice[] = [];
    // A wait that has not been surveyed stays in the queue, which keeps the search from counting as complete.
    for (const wait of this.#schedules.heldWaits)
      waits.push(
        ...(mustStop() || !wait.site ? [wait] : await moments.variantsOf(wait, wait.site)),
      );
    this.#schedules.releaseWaits(waits);
  }

  /** Runs the code at each phase: beginning with the first task or request, and with the last if that leads to other calls. */
  async #findPhases(isUndecided: (name: string) => boolean, mustStop: () => boolean) {
    const { site } = this.#schedules.heldWaits.find(({ previous }) => !previous) ?? {};
    if (site?.budget !== LATE_START || site.last < site.now + CYCLE) return [];
    const samples: Course[][] = [];
    for (const actor of new Set([...site.actors.slice(0, 1), ...site.actors.slice(-1)])) {
      const courses: Course[] = [];
      for (const phase of PHASES) {
        if (mustStop()) return [];
        const course = await this.#wholeCourse([keyOfPhase(phase), actor], isUndecided);
        courses.push(course);
        if (!course.seesDate || courses[0]?.calls === samples[0]?.[0]?.calls) break;
      }
      samples.push(courses);
    }
    return [...new Set(samples.flatMap(phasesThatMatter))];
  }

  /** The course of all tasks after a schedule. Its calls include the verdicts. */
  async #wholeCourse(schedule: readonly string[], isUndecided: (name: string) => boolean) {
    const verdicts = new Set<string>();
    let [data, seesDate] = ['', false];
    const steps = await this.#prober.run({
      policy: new ReplayPolicy(schedule),
      isRecorded: false,
      isUndecided,
      mode: { isLogged: true, isSilent: true, sharing: this.#runner.sharing },
      onVerdict: ({ name }) => {
        verdicts.add(name);
        return false;
      },
      onEnd: async (execution) => {
        data = behaviourOf(execution) + (await outcomeOf(execution));
        seesDate = hasSeenDate(execution);
      },
    });
    const labels = steps instanceof Divergence ? [] : steps.map(({ label }) => label);
    return { calls: String([labels, [...verdicts]]), data, seesDate };
  }

  /**
   * Whether the schedules keep their steps, responses, verdicts and final data, apart from timestamps, when time passes. Each is repeated
   * with the longest wait everywhere. Of those with the same calls and results, the first is also repeated with a wait between each two
   * readings of the clock alone and, if it has no preemption, with each round length before every step.
   * That suggests, but does not prove, that no other wait changes anything either.
   */
  async ignoresTime(
    isUndecided: (name: string) => boolean,
    mustStop: () => boolean,
  ): Promise<boolean> {
    const behaviours = new Set<string>();
    for (const { last, outcome, readings } of this.#executions) {
      const repeat = async (waits: ProbedWaits = {}) => {
        const probe = mustStop() ? undefined : await this.#probe(last, isUndecided, waits);
        return probe?.outcome === outcome ? probe : undefined;
      };
      const slow = await repeat();
      if (slow === undefined) return false;
      if (behaviours.has(slow.behaviour)) continue;
      behaviours.add(slow.behaviour);
      const fast = await repeat({ only: NEVER });
      if (fast === undefined) return false;
      const others = [
        ...[...fast.points].filter((count) => count < readings).map((only) => ({ only })),
        ...(last?.preemptions ? [] : ROUND_LENGTHS).map((length) => ({ length })),
      ];
      for (const waits of others) if ((await repeat(waits)) === undefined) return false;
    }
    return true;
  }

  /**
   * Undefined if the schedule takes another course, decides a property, or could pass a stored expiry. Code may behave the same before two
   * expiries and after both, but not between them.
   */
  async #probe(
    last: Choice | undefined,
    isUndecided: (name: string) => boolean,
    { only, length }: ProbedWaits,
  ) {
    // The numbers of readings after which time could pass. One step may read the clock thousands of times, as busy waiting does.
    const points = new Set<number>();
    const isSlowAfter = (readings: number) => {
      points.add(readings);
      return readings === (only ?? readings);
    };
    for (let attempt = 0; attempt < PROBE_ATTEMPTS; attempt++) {
      let result: { outcome: string; behaviour: string } | undefined;
      let matters = false;
      const noteEffect = () => {
        matters = true;
        return false;
      };
      const onExpiry = only === NEVER ? noteEffect : undefined;
      const steps = await this.#prober.run({
        policy: new PrefixPolicy(last),
        isRecorded: false,
        isUndecided,
        mode: {
          isLogged: true,
          isSilent: true,
          isSlowAfter,
          onExpiry,
          shorterCall: length,
          sharing: this.#runner.sharing,
        },
        onVerdict: noteEffect,
        onEnd: async (execution) => {
          if (execution.isImpossible || matters) return;
          result = { outcome: await outcomeOf(execution), behaviour: behaviourOf(execution) };
        },
      });
      if (!(steps instanceof Divergence)) return result && { ...result, points };
    }
    return undefined;
  }

  async #findChanges(mustStop: () => boolean) {
    const found = { [LATE_START]: new Set<number>(), [SLOW_CALL]: new Set<number>() };
    const sites = this.#schedules.heldWaits.flatMap((choice) =>
      choice.site ? { choice, site: choice.site } : [],
    );
    const likely = new Set<number>();
    for (const { choice, site } of uniqueBy(
      sites,
      ({ choice, site }) => `${choice.key} ${site.key}`,
    ))
      for (const actor of site.actors) {
        if (found[site.budget].size >= MAX_CHANGES || mustStop()) continue;
        const changes = await this.#bisect(choice, site, actor, [...likely]);
        for (const time of changes) likely.add(time);
        for (const time of await this.#hiddenAmong(changes, choice)) found[site.budget].add(time);
      }
    return { [LATE_START]: [...found[LATE_START]], [SLOW_CALL]: [...found[SLOW_CALL]] };
  }

  /** A change becomes a moment at every site, which is wasteful for an expiry that a server shows wherever it matters. */
  async #hiddenAmong(changes: readonly number[], choice: Choice): Promise<readonly number[]> {
    if (!this.#hasServers || changes.length === 0) return changes;
    const expiries = await this.#runner.probe(async (execution) => {
      await follow(
        execution,
        pathTo(choice).map(({ key }) => key),
      );
      return readExpiries(execution);
    });
    return changes.filter((time) => isApartFrom(expiries, time));
  }

  /** After a late start, the actor runs alone for a while. After a slow call, it takes the step that reads the clock. */
  async #bisect(choice: Choice, site: WaitSite, actor: string, likely: readonly number[]) {
    const { key, reader } = choice;
    const length = site.budget === LATE_START ? COURSE_LENGTH : Number(key !== LOOK);
    const courseAt = (time: number) => {
      const schedule = [
        ...pathTo(choice).map((one) => one.key),
        ...(time > site.now ? [keyOfWaitUntil(site.budget, time)] : []),
        ...(reader ? [reader] : []),
      ];
      return this.#runner.probe((execution) => courseOf(execution, schedule, actor, length));
    };
    const grain = this.#hasServers ? SERVER_GRAIN : 1;
    const bisection = changesOfCourse({
      ...site,
      grain,
      likely,
      isSampled: choice.preemptions === 0,
    });
    let probe = bisection.next();
    while (!probe.done) probe = bisection.next(await courseAt(probe.value));
    return probe.value;
  }
}

/** The largest `longestCall` with which the schedule of a counterexample no longer violates its property; 0 if it has no slow wait. */
export async function findExcludingCall(
  prober: Runner,
  { schedule = [], property }: Trace,
  longestCall: number,
) {
  if (!schedule.some((key) => waitNamed(key)?.budget === SLOW_CALL)) return 0;
  let hasDrift = false;
  const isViolated = async (shorterCall: number) => {
    let hasVerdict = false;
    await prober.run({
      policy: new ReplayPolicy(schedule),
      isRecorded: false,
      isUndecided: (name) => name === property.name && !hasVerdict,
      mode: { isLogged: false, isSilent: true, shorterCall },
      onVerdict: () => {
        hasVerdict = true;
        return false;
      },
      onEnd: async ({ servers }) => {
        hasDrift ||= servers.clock.hasDrift;
      },
    });
    return hasVerdict;
  };
  if (!(await isViolated(longestCall))) return 0;
  const bisection = bisectCalls(longestCall, hasDrift ? SERVER_GRAIN : 1);
  let probe = bisection.next();
  while (!probe.done) probe = bisection.next(await isViolated(probe.value));
  return probe.value;
}
