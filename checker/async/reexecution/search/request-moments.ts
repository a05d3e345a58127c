/** Finds the times at which a late request on a network takes another course, and makes a schedule of each. */

import { getOrCreate } from '../../../language/collections.ts';
import { stringifyJson } from '../../../language/values/canonical.ts';
import { type Course, changesOfCourse, momentsIn } from '../../tasks/moments.ts';
import type { EnabledStep } from '../enabled-step.ts';
import type { Execution } from '../execution.ts';
import { MAX_WAITING_STEPS, WAIT_FOR_LIMIT } from '../network-hooks.ts';
import type { WaitSite } from '../wait-sites.ts';
import { ExecutionState } from './execution-state.ts';
import { ReplayPolicy } from './policies.ts';
import { type Runner, takeStep } from './runner.ts';
import { type Choice, pathTo } from './schedules.ts';

/** A wait of more steps is tried only after the first schedule that leads to its site. */
const CHEAP_STEPS = 1000;

const OUT_OF_REACH = `A request behaves differently after a long time. Beside heartbeats, it was not tried that late, because the wait would take more than ${MAX_WAITING_STEPS.toLocaleString('en')} steps. To test it, shorten that lifetime or lengthen the heartbeats.`;

/** Either may keep changing while the other shows a lifetime. */
interface Courses {
  readonly ofMessages: Course;
  readonly ofFields: Course;
}

export class RequestMoments {
  readonly #runner: Runner;
  /** The ends of the cheap waits, by the keys of their sites. */
  readonly #cheap = new Map<string, readonly number[]>();
  /** The changes at all sites so far. */
  readonly #likely = new Set<number>();

  constructor(runner: Runner) {
    this.#runner = runner;
  }

  /** The variants of a choice that waits for the limit. */
  async variantsOf(choice: Choice, site: WaitSite): Promise<readonly Choice[]> {
    const times = this.#cheap.get(site.key) ?? (await this.#survey(choice, site));
    return times.map((time) => ({ ...choice, key: `wait:at-${time}` }));
  }

  async #survey({ previous }: Choice, site: WaitSite): Promise<readonly number[]> {
    const { now, last, key } = site;
    const prefix = pathTo(previous).map((choice) => choice.key);
    const found: number[] = [];
    for (const actor of site.actors) found.push(...(await this.#changesOf(actor, prefix, site)));
    const rate = found.length > 0 ? await this.#stepsPerMillisecond(prefix, now) : 0;
    const stepsUntil = (time: number) => (time - now) * rate;
    const changes = found.flatMap((time) => [time - 1, time]);
    const times = momentsIn({ now, limit: last, changes }).flatMap(({ kind, time }) =>
      kind === 'change' ? time : [],
    );
    if (times.some((time) => stepsUntil(time) > MAX_WAITING_STEPS))
      this.#runner.evidence.caveats.add(OUT_OF_REACH);
    this.#cheap.set(
      key,
      times.filter((time) => stepsUntil(time) <= CHEAP_STEPS),
    );
    return times.filter((time) => stepsUntil(time) <= MAX_WAITING_STEPS);
  }

  async #changesOf(actor: string, prefix: readonly string[], site: WaitSite) {
    const probes = new Map<number, Promise<Courses>>();
    const coursesAt = (time: number) =>
      getOrCreate(probes, time, () => this.#probe([...prefix, `wait:probe-${time}`, actor]));
    const changes: number[] = [];
    for (const aspect of ['ofMessages', 'ofFields'] as const) {
      const bisection = changesOfCourse({ ...site, likely: [...this.#likely] });
      let probe = bisection.next();
      while (!probe.done) probe = bisection.next((await coursesAt(probe.value))[aspect]);
      for (const time of probe.value) this.#likely.add(time);
      changes.push(...probe.value);
    }
    return changes;
  }

  #probe(schedule: readonly string[]): Promise<Courses> {
    return this.#runner.probe(async (execution) => {
      await follow(schedule, execution, () => true);
      const { calls = '', data = '' } = execution.environment.network?.course ?? {};
      const fields = stringifyJson(new ExecutionState(execution, {}).serialise());
      return { ofMessages: { calls, data }, ofFields: { calls, data: fields } };
    });
  }

  /** Measures the heartbeats during the wait for the limit. */
  #stepsPerMillisecond(prefix: readonly string[], now: number): Promise<number> {
    return this.#runner.probe(async (execution) => {
      let steps = 0;
      await follow([...prefix, WAIT_FOR_LIMIT], execution, (step) => {
        if (execution.schedule.length > prefix.length) steps++;
        return steps === 0 || step.label !== 'begins';
      });
      return steps / Math.max(1, execution.environment.time - now);
    });
  }
}

/** Follows a schedule and then the usual order, up to and including the first step after which it should not continue. */
async function follow(
  schedule: readonly string[],
  execution: Execution,
  continuesAfter: (step: EnabledStep) => boolean,
): Promise<void> {
  const policy = new ReplayPolicy(schedule);
  for (let step: EnabledStep | undefined; step === undefined || continuesAfter(step); ) {
    step = execution.order.reach() ?? policy.choose(execution.enabledSteps(), execution);
    if (step === undefined) return;
    await takeStep(step, execution);
  }
}
