/**
 * Prepares the search with late starts and slow calls, from the executions without them. A probe decides whether time matters at all, and
 * bisection finds the times at which the code takes another course.
 */

import { getOrCreate } from '../../../language/collections.ts';
import { LATE_START, SLOW_CALL } from '../../../language/spec/timing-budgets.ts';
import type { Json } from '../../../language/values/canonical.ts';
import { isJsonObject, isList } from '../../../language/values/json.ts';
import { uniqueBy } from '../../../language/values/sort-by-key.ts';
import { bisectCalls } from '../../../search/trace/excluding-call.ts';
import type { Trace } from '../../../search/trace/trace.ts';
import { COURSE_LENGTH, type Course, changesOfCourse, withoutTimes } from '../../tasks/moments.ts';
import { actorNameOf, isNonFault, isStart, LOOK } from '../enabled-step.ts';
import type { Execution } from '../execution.ts';
import { keyOfWaitUntil, SERVER_GRAIN, type WaitSite } from '../wait-steps.ts';
import { ExecutionState } from './execution-state.ts';
import { Divergence, PrefixPolicy, ReplayPolicy } from './policies.ts';
import { RequestMoments } from './request-moments.ts';
import { type Runner, takeStep } from './runner.ts';
import { type Choice, pathTo, type Schedules } from './schedules.ts';

/** Each change is another wait at every site. */
const MAX_CHANGES = 8;

/** A cache of a driver may have been cold. */
const PROBE_ATTEMPTS = 2;

/** The number of readings for a probe in which no time passes, and which only looks for stored expiries. */
const NEVER = -1;

const PROBED =
  'Late starts and slow calls were only probed, because no interleaving behaved differently when time passed.';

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

  /** Call it at the end of each execution. */
  async note(execution: Execution, last: Choice | undefined): Promise<void> {
    const { waits, environment } = execution;
    this.#hasTimers ||= waits.hasTimers;
    this.#hasServers = environment.hasServers;
    if (waits.readings === 0 || environment.network || execution.isImpossible) return;
    this.#hasReadings = true;
    if (this.#hasTimers || this.#schedules.heldWaits.length === 0) return;
    const { readings } = waits;
    const text = await outcomeOf(execution);
    this.#executions.push({
      last,
      readings,
      outcome: getOrCreate(this.#outcomes, text, () => text),
    });
  }

  /** Queues the waits, unless the probe finds that they change nothing. @param isUndecided whether a property has no verdict yet */
  async releaseWaits(
    isUndecided: (name: string) => boolean,
    mustStop: () => boolean,
  ): Promise<void> {
    if (this.#isOnNetwork) return this.#releaseLateRequests(mustStop);
    if (!this.#hasTimers && (await this.ignoresTime(isUndecided, mustStop)))
      return void this.#runner.caveats.add(PROBED);
    this.#runner.changes = this.#hasReadings ? await this.#findChanges(mustStop) : undefined;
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

  /**
   * Whether the schedules keep their steps, responses, verdicts and final data, apart from timestamps, when time passes. Each is repeated
   * with the longest wait everywhere. Of those with the same calls and results, the first is also repeated with a wait between each two
   * readings of the clock alone. That suggests, but does not prove, that no other wait changes anything either.
   */
  async ignoresTime(
    isUndecided: (name: string) => boolean,
    mustStop: () => boolean,
  ): Promise<boolean> {
    const behaviours = new Set<string>();
    for (const { last, outcome, readings } of this.#executions) {
      const repeat = async (only?: number) => {
        const probe = mustStop() ? undefined : await this.#probe(last, isUndecided, only);
        return probe?.outcome === outcome ? probe : undefined;
      };
      const slow = await repeat();
      if (slow === undefined) return false;
      if (behaviours.has(slow.behaviour)) continue;
      behaviours.add(slow.behaviour);
      const fast = await repeat(NEVER);
      if (fast === undefined) return false;
      for (const count of fast.points)
        if (count < readings && (await repeat(count)) === undefined) return false;
    }
    return true;
  }

  /**
   * Undefined if the schedule takes another course, decides a property, or could pass a stored expiry. Code may behave the same before two
   * expiries and after both, but not between them.
   * @param only the number of readings after which time passes, if not after all
   */
  async #probe(last: Choice | undefined, isUndecided: (name: string) => boolean, only?: number) {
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
    const grain = this.#hasServers ? SERVER_GRAIN : 1;
    for (const { choice, site } of uniqueBy(
      sites,
      ({ choice, site }) => `${choice.key} ${site.key}`,
    ))
      for (const actor of site.actors) {
        if (found[site.budget].size >= MAX_CHANGES || mustStop()) continue;
        const likely = [...found[LATE_START], ...found[SLOW_CALL]];
        const bisection = changesOfCourse({ ...site, grain, likely });
        let probe = bisection.next();
        while (!probe.done)
          probe = bisection.next(await this.#courseAt(probe.value, actor, choice, site));
        for (const time of probe.value) found[site.budget].add(time);
      }
    return { [LATE_START]: [...found[LATE_START]], [SLOW_CALL]: [...found[SLOW_CALL]] };
  }

  /** After a late start, the actor runs alone for a while. After a slow call, it takes the step that reads the clock. */
  #courseAt(time: number, actor: string, choice: Choice, { budget, now }: WaitSite) {
    const { key, reader } = choice;
    const schedule = [
      ...pathTo(choice).map((one) => one.key),
      ...(time > now ? [keyOfWaitUntil(budget, time)] : []),
      ...(reader ? [reader] : []),
    ];
    const length = budget === LATE_START ? COURSE_LENGTH : Number(key !== LOOK);
    return this.#runner.probe((execution) => courseOf(execution, schedule, actor, length));
  }
}

/** The course of an actor that runs alone for some steps after a schedule. */
async function courseOf(
  execution: Execution,
  schedule: readonly string[],
  actor: string,
  length: number,
): Promise<Course> {
  const policy = new ReplayPolicy(schedule);
  while (!policy.isDone) {
    const step = policy.choose(execution.enabledSteps(), execution);
    if (step === undefined) break;
    await takeStep(step, execution);
  }
  const calls: string[] = [];
  for (let count = 0; ; count++) {
    const steps = execution
      .enabledSteps()
      .filter((step) => actorNameOf(step) === actor && (step.kind === 'progress' || isStart(step)));
    calls.push(...steps.map(({ label }) => label));
    if (count === length || steps[0] === undefined) break;
    await takeStep(steps[0], execution);
  }
  const ends = execution.tasks.map((task) => [
    execution.timerSteps.visibleTimers(task).length,
    task.failures.size,
  ]);
  const pending = execution.pendingCalls().map(({ text }) => text);
  return {
    calls: String([calls, ends]),
    data: String([pending, behaviourOf(execution), await outcomeOf(execution)]),
  };
}

/** The last responses, the steps that are left, and the data of the servers, fakes and tasks without its timestamps. */
async function outcomeOf(execution: Execution): Promise<string> {
  const labels = execution
    .enabledSteps()
    .filter(isNonFault)
    .map(({ label }) => label);
  const data = (await ExecutionState.capture(execution)).serialise();
  return String([execution.responses, labels, timelessText(data)]);
}

/** The calls and results of an execution, in no particular order. Its log may abbreviate a timestamp, so no long number counts. */
const behaviourOf = ({ environment }: Execution): string =>
  environment.log.lines
    .filter(({ lane }) => lane !== undefined)
    .map(({ lane, text }) => `${lane} ${withoutTimes(text).replaceAll(/[\d:.-]{4,}/g, '')}`)
    .sort()
    .join('\n');

/** The rows of a table are sorted after their timestamps and generated ids are gone, because those may have decided their order. */
function timelessText(json: Json): string {
  if (isList(json)) return `[${json.map(timelessText)}]`;
  if (!isJsonObject(json)) return withoutTimes(JSON.stringify(json));
  const members = Object.entries(json).map(([name, value]) =>
    name === '#set' && isList(value)
      ? value.map(timelessText).sort()
      : [withoutTimes(name), timelessText(value)],
  );
  return `{${members}}`;
}

/** The largest `longestCall` with which the schedule of a counterexample no longer violates its property; 0 if it has no slow wait. */
export async function findExcludingCall(
  prober: Runner,
  { schedule = [], property }: Trace,
  longestCall: number,
) {
  if (!schedule.some((key) => key.startsWith('wait:slow'))) return 0;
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
