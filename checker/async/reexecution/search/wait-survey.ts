/**
 * Prepares the search with late starts, slow calls and late requests, from the executions without them. A probe decides whether time matters at all,
 * bisection finds the times at which the code takes another course, and a sample of dates shows whether it follows the calendar.
 */

import { getOrCreate, sumOf } from '../../../language/collections.ts';
import { type AsyncLimit, LIMITS } from '../../../language/spec/async-limits.ts';
import { LATE_START, SLOW_CALL } from '../../../language/spec/timing-budgets.ts';
import { uniqueBy } from '../../../language/values/sort-by-key.ts';
import { keyOfPhase, keyOfWait } from '../../../search/trace/wait-names.ts';
import { START } from '../../runtime/virtual-host.ts';
import {
  type Course,
  CYCLE,
  changesOfCourse,
  PHASES,
  phasesThatMatter,
  ROUND_LENGTHS,
  timeOfPhase,
} from '../../tasks/moments.ts';
import type { TaskSettings } from '../../tasks/settings.ts';
import { farMomentsIn, farSpanOf } from '../../tasks/waits.ts';
import { stepNamed } from '../enabled-step.ts';
import type { Execution } from '../execution.ts';
import { keyOfLateRequest, WAIT_FOR_LIMIT } from '../network-hooks.ts';
import { lullsAhead, originOf, readExpiries, readingsOf } from '../passing-time.ts';
import { isApartFrom, SERVER_GRAIN, type WaitSite } from '../wait-sites.ts';
import {
  behaviourOf,
  courseOf,
  courseOfRequest,
  follow,
  hasSeenDate,
  outcomeOf,
  stateTextsOf,
} from './courses.ts';
import { Divergence, type Policy, PrefixPolicy, ReplayPolicy } from './policies.ts';
import type { Runner } from './runner.ts';
import { type Choice, defaultStep, pathTo, type Schedules } from './schedules.ts';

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
  const readings = execution.isImpossible ? 0 : readingsOf(execution);
  const isProbed = needsOutcome && readings > 0 && !hasTimers && !execution.environment.network;
  return { hasTimers, readings, outcome: isProbed ? await outcomeOf(execution) : undefined };
}

class SurveyStopped extends Error {}

export class WaitSurvey {
  readonly #runner: Runner;
  readonly #prober: Runner;
  readonly #schedules: Schedules;
  readonly #maxSteps: number;
  #isUndecided = (_property: string) => true;
  #admits = () => true;
  /** The changes at all sites so far. */
  readonly #likely = new Set<number>();
  #hasTimers = false;
  #hasReadings = false;
  #hasServers = false;
  /** The executions that have read the clock. */
  readonly #executions: { last: Choice | undefined; outcome: string; readings: number }[] = [];
  /** Many of them have the same outcome, of which one copy is enough. */
  readonly #outcomes = new Map<string, string>();

  /** @param prober a runner with the same properties, whose verdicts and findings do not count */
  constructor(runner: Runner, prober: Runner, schedules: Schedules, { maxSteps }: TaskSettings) {
    this.#runner = runner;
    this.#prober = prober;
    this.#schedules = schedules;
    this.#maxSteps = maxSteps;
  }

  get needsWaits(): boolean {
    const { heldWaits } = this.#schedules;
    // The first wait on a network only changes the date. The others are listed only if the code could notice them.
    const hasLateRequests = this.#isOnNetwork && heldWaits.some(({ previous }) => previous);
    return (this.#hasReadings || this.#hasTimers || hasLateRequests) && heldWaits.length > 0;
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

  /**
   * Queues the waits, unless the probe finds that they change nothing.
   * @param isUndecided whether a property has no verdict yet
   * @param admits counts another execution of the survey, or returns false if the search must stop instead
   */
  async releaseWaits(isUndecided: (name: string) => boolean, admits: () => boolean): Promise<void> {
    [this.#isUndecided, this.#admits] = [isUndecided, admits];
    try {
      const phases = this.#hasReadings ? await this.#findPhases() : [];
      if (this.#isOnNetwork) return this.#schedules.releaseWaits(await this.#lateRequests(phases));
      if (!this.#hasTimers && phases.length === 0 && (await this.ignoresTime()))
        return void this.#runner.evidence.caveats.add(PROBED);
      const changes = this.#hasReadings ? await this.#findChanges() : undefined;
      const passes = await this.#findPasses();
      this.#runner.changes = { lateStart: [], slowCall: [], ...changes, phases, passes };
    } catch (error) {
      // The waits are queued even then, which keeps the search from counting as complete.
      if (!(error instanceof SurveyStopped)) throw error;
    }
    this.#schedules.releaseWaits();
  }

  #admitExecution(): void {
    if (!this.#admits()) throw new SurveyStopped();
  }

  readonly #onLimit = ({ caveat }: AsyncLimit) => void this.#runner.evidence.caveats.add(caveat);

  /** Examines an execution after some steps. */
  #after<Result>(schedule: readonly string[], examine: (execution: Execution) => Promise<Result>) {
    this.#admitExecution();
    return this.#runner.probe(async (execution) => {
      await follow(execution, schedule);
      return examine(execution);
    });
  }

  /** Runs the code at each phase: beginning with the first task or request, and with the last if that leads to other calls. */
  async #findPhases() {
    const { site } = this.#schedules.heldWaits.find(({ previous }) => !previous) ?? {};
    if (site?.budget !== LATE_START || site.last < site.now + CYCLE) return [];
    const actors = new Set([...site.actors.slice(0, 1), ...site.actors.slice(-1)]);
    const policies = this.#isOnNetwork
      ? [startingNodesAt]
      : Array.from(actors, (actor) => (at: number) => new ReplayPolicy([keyOfPhase(at), actor]));
    const samples: Course[][] = [];
    for (const policyAt of policies) {
      const courses: Course[] = [];
      for (const phase of PHASES) {
        if (this.#isOnNetwork && isTooDear(courses)) {
          this.#onLimit(LIMITS.datesOnNetwork);
          break;
        }
        const course = await this.#wholeCourse(policyAt(phase));
        courses.push(course);
        if (!course.seesDate || courses[0]?.calls === samples[0]?.[0]?.calls) break;
      }
      samples.push(courses);
    }
    return [...new Set(samples.flatMap((courses) => phasesThatMatter(courses, this.#onLimit)))];
  }

  /** The course of all tasks. Its calls include the verdicts. */
  async #wholeCourse(policy: Policy) {
    const verdicts = new Set<string>();
    let course: Course & { seesDate: boolean } = {
      calls: '',
      data: [],
      ending: [],
      seesDate: false,
    };
    this.#admitExecution();
    const steps = await this.#prober.run({
      policy: {
        isNew: () => true,
        choose: (enabled, execution) =>
          this.#schedules.isPastTimers(execution) ? undefined : policy.choose(enabled, execution),
      },
      isRecorded: false,
      isUndecided: this.#isUndecided,
      mode: { isLogged: true, isSilent: true, sharing: this.#runner.sharing },
      onVerdict: ({ name }) => {
        verdicts.add(name);
        return false;
      },
      onEnd: async (execution) => {
        const { calls = '', data = behaviourOf(execution) } =
          execution.environment.network?.traffic ?? {};
        const ending = await stateTextsOf(execution);
        course = { calls, data, ending, seesDate: hasSeenDate(execution) };
      },
    });
    const labels = steps instanceof Divergence ? [] : steps.map(({ label }) => label);
    return { ...course, calls: String([course.calls, labels, [...verdicts]]) };
  }

  /**
   * Whether the schedules keep their steps, responses, verdicts and final data, apart from timestamps, when time passes. Each is repeated
   * with the longest wait everywhere. Of those with the same calls and results, the first is also repeated with a wait between each two
   * readings of the clock alone and, if it has no preemption, with each round length before every step.
   * That suggests, but does not prove, that no other wait changes anything either.
   */
  async ignoresTime(): Promise<boolean> {
    const behaviours = new Set<string>();
    for (const { last, outcome, readings } of this.#executions) {
      const repeat = async (waits: ProbedWaits = {}) => {
        const probe = await this.#probe(last, waits);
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
  async #probe(last: Choice | undefined, { only, length }: ProbedWaits) {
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
      this.#admitExecution();
      const steps = await this.#prober.run({
        policy: new PrefixPolicy(last),
        isRecorded: false,
        isUndecided: this.#isUndecided,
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
          result = {
            outcome: await outcomeOf(execution),
            behaviour: String(behaviourOf(execution)),
          };
        },
      });
      if (!(steps instanceof Divergence)) return result && { ...result, points };
    }
    return undefined;
  }

  get #sites() {
    return this.#schedules.heldWaits.flatMap((choice) =>
      choice.site ? { choice, site: choice.site } : [],
    );
  }

  /** Each change becomes a moment at every site. */
  async #findChanges() {
    const found = { [LATE_START]: new Set<number>(), [SLOW_CALL]: new Set<number>() };
    const sites = uniqueBy(this.#sites, ({ choice, site }) => `${choice.key} ${site.key}`);
    for (const { choice, site } of sites)
      for (const actor of site.actors) {
        const known = found[site.budget];
        if (known.size >= LIMITS.allChanges.max) {
          this.#onLimit(LIMITS.allChanges);
          continue;
        }
        const changes = (await this.#bisect(choice, site, actor)).filter(
          (time) => !known.has(time),
        );
        for (const time of await this.#hiddenAmong(changes, choice)) known.add(time);
      }
    return { [LATE_START]: [...found[LATE_START]], [SLOW_CALL]: [...found[SLOW_CALL]] };
  }

  /** The ends of the late starts that pass many timers. Each belongs to one site. */
  async #findPasses() {
    const passes: Record<string, readonly number[]> = {};
    for (const { choice, site } of uniqueBy(this.#sites, ({ site }) => site.passKey ?? '')) {
      if (site.passKey === undefined) continue;
      const [lulls, origin] = await this.#after(
        keysTo(choice),
        async (execution) => [await lullsAhead(execution), originOf(execution)] as const,
      );
      const far = farSpanOf(lulls, origin);
      if (far === undefined) continue;
      const changes: number[] = [];
      for (const actor of site.actors)
        changes.push(...(await this.#bisect(choice, { ...site, ...far }, actor, true)));
      const grain = this.#hasServers ? SERVER_GRAIN : 1;
      passes[site.passKey] = farMomentsIn(lulls, { ...far, grain }, changes, this.#onLimit);
    }
    return passes;
  }

  /** Leaves out the expiries that a server shows wherever they matter. */
  async #hiddenAmong(changes: readonly number[], choice: Choice): Promise<readonly number[]> {
    if (!this.#hasServers || changes.length === 0) return changes;
    const expiries = await this.#after(keysTo(choice), readExpiries);
    return changes.filter((time) => isApartFrom(expiries, time));
  }

  /** On a network, each change and each date is a variant of the choice at its own site. */
  async #lateRequests(phases: readonly number[]): Promise<readonly Choice[]> {
    const surveyed = new Map<string, readonly LateRequest[]>();
    const variants: Choice[] = [];
    for (const { choice, site } of this.#sites) {
      const known = surveyed.get(site.key);
      const waits = known ?? (await this.#lateRequestsAt(choice, site, phases));
      surveyed.set(site.key, waits);
      const limit = known ? LIMITS.repeatedLateRequest : LIMITS.lateRequest;
      for (const { key, steps } of waits)
        if (steps <= limit.steps) variants.push({ ...choice, key });
        else if (!known || steps <= LIMITS.lateRequest.steps) this.#onLimit(limit);
    }
    return variants;
  }

  async #lateRequestsAt(choice: Choice, site: WaitSite, phases: readonly number[]) {
    const { now, last, actors } = site;
    const changes = new Set<number>();
    for (const actor of actors)
      for (const time of await this.#bisect(choice, site, actor)) changes.add(time - 1).add(time);
    const times = [...changes].filter((time) => time > now && time < last).sort((a, b) => a - b);
    const ends = [
      ...times.map((time) => ['at', time] as const),
      ...phases.map((phase) => ['on', timeOfPhase(phase, now, START)] as const),
    ];
    const rate = ends[0] && choice.previous ? await this.#stepsPerMillisecond(choice, now) : 0;
    return ends.map(
      ([kind, time]): LateRequest => ({
        key: keyOfLateRequest(kind, time),
        steps: (time - now) * rate,
      }),
    );
  }

  /** Measures the heartbeats during the wait for the limit. */
  #stepsPerMillisecond({ previous }: Choice, now: number): Promise<number> {
    return this.#after([...keysTo(previous), WAIT_FOR_LIMIT], async (execution) => {
      let steps = 0;
      await follow(execution, [], (last) => ++steps > 0 && last?.label !== 'begins');
      return steps / Math.max(1, execution.environment.time - now);
    });
  }

  async #bisect(choice: Choice, site: WaitSite, actor: string, isFar = false) {
    const bisection = changesOfCourse(
      {
        ...site,
        grain: this.#hasServers ? SERVER_GRAIN : 1,
        likely: this.#likely,
        isSampled: (this.#isOnNetwork ? choice.previous?.cost : choice.preemptions) === 0,
      },
      this.#onLimit,
    );
    let probe = bisection.next();
    while (!probe.done) {
      const course = await this.#courseAt(probe.value, choice, site, actor, isFar);
      // Code that neither reads the clock nor races with a timer takes the same course at all times.
      if (probe.value === site.now && course.isTimeless && !this.#hasTimers) return [];
      probe = bisection.next(course);
    }
    return probe.value;
  }

  #courseAt(
    time: number,
    choice: Choice,
    site: WaitSite,
    actor: string,
    isFar: boolean,
  ): Promise<Course & { isTimeless?: boolean }> {
    if (this.#isOnNetwork) {
      const schedule = [...keysTo(choice.previous), keyOfLateRequest('probe', time), actor];
      return this.#after(schedule, async (execution) => {
        const course = await courseOfRequest(execution);
        const limit = LIMITS.surveyedRequest;
        if (execution.caveats.has(limit.caveat)) this.#onLimit(limit);
        return course;
      });
    }
    const key = keyOfWait({ budget: site.budget, kind: isFar ? 'pass' : 'change', at: time });
    const wait = isFar || time > site.now ? [key] : [];
    return this.#after([...keysTo(choice), ...wait], async (execution) => {
      const readings = readingsOf(execution);
      const course = await courseOf(execution, actor, choice.reader, this.#maxSteps);
      return { ...course, isTimeless: readingsOf(execution) === readings };
    });
  }
}

/** A wait on a network, with an estimate of the steps that the heartbeats take meanwhile. */
interface LateRequest {
  readonly key: string;
  readonly steps: number;
}

const keysTo = (last: Choice | undefined): readonly string[] => pathTo(last).map(({ key }) => key);

/** Heartbeats make each execution on a network long. */
const isTooDear = (courses: readonly Course[]): boolean =>
  courses.length >= LIMITS.datesOnNetwork.least &&
  sumOf(courses, ({ data }) => data.length) > LIMITS.datesOnNetwork.steps;

/** The usual order of a network, with short waits, if its nodes start at a phase. */
const startingNodesAt = (phase: number): Policy => ({
  isNew: () => true,
  choose: (steps, execution) =>
    execution.schedule.length === 0
      ? stepNamed(steps, keyOfLateRequest('on', timeOfPhase(phase, 0, START)))
      : defaultStep(steps, execution),
});
