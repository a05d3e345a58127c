/**
 * Lists the enabled steps that concern live fakes, for the search over schedules: a call takes effect, its response arrives, or a fault
 * strikes in between.
 */

import { onCrash } from '../caller.ts';
import { orphanText } from '../tasks/step-text.ts';
import {
  type EnabledStep,
  RESPONSE_FAULT_TEXTS,
  RESPONSE_FAULTS,
  type ResponseFault,
  responseFaultSteps,
} from './enabled-step.ts';
import type { FakeCall, LiveCallOutcome } from './live-fakes.ts';
import { valueText } from './serialise.ts';
import type { StepContext } from './step-context.ts';
import type { Task } from './task.ts';

export class FakeSteps {
  readonly #context: StepContext;
  /** Calls that have timed out for their task, but may still take effect. */
  readonly #timedOut = new Set<FakeCall>();
  /** Calls that were in flight when their task crashed. */
  readonly #orphans = new Set<FakeCall>();
  /** The call whose response the last step has deferred. */
  #justDelayed: FakeCall | undefined;

  constructor(context: StepContext) {
    this.#context = context;
  }

  beginStep(): void {
    this.#justDelayed = undefined;
  }

  /** Leaves the pending calls of a task in flight, except those to a fake that observes crashes, which closes the task's session. */
  noteCrash(task: Task): void {
    for (const call of this.#context.fakes.calls) {
      const survives = call.receiver !== undefined && !(onCrash in call.receiver);
      if (call.task === task && !call.isInvoked && survives) this.#orphans.add(call);
    }
  }

  enabled(): readonly EnabledStep[] {
    const calls = [...this.#context.fakes.calls].filter(({ task }) => !task.isDown);
    return [
      ...calls.flatMap((call) =>
        call.isInvoked ? this.#responseSteps(call) : this.#sendSteps(call, calls),
      ),
      ...[...this.#timedOut].flatMap((call) => this.#lateEffects(call)),
      ...Array.from(this.#orphans, (call) => this.#orphanStep(call)),
    ];
  }

  #sendSteps(call: FakeCall, calls: readonly FakeCall[]): readonly EnabledStep[] {
    const { task, label } = call;
    const { hasBudget } = this.#context;
    const send = (fault?: ResponseFault) => this.#send(call, fault);
    const direct: EnabledStep = { actor: call, label, kind: 'progress', take: send };
    const steps = [direct];
    // Within a process, responses can be reordered without any fault.
    const canBeReordered =
      calls.some((other) => other !== call && other.task === task) ||
      task.idleCalls.length + task.unfinishedCalls.length > 1 ||
      task.host.timers.pending().size > 0 ||
      this.#context.environment.mode.sharing?.allowsLate();
    const defer = async () => {
      await send('delay');
      this.#justDelayed = call;
    };
    const delayedStep = canBeReordered ? undefined : direct;
    if (canBeReordered || this.#context.environment.hasServers)
      steps.push({ ...direct, kind: 'deferral', tag: 'overtaken', delayedStep, take: defer });
    steps.push(...responseFaultSteps(call, label, RESPONSE_FAULTS.filter(hasBudget), send));
    for (const tag of hasBudget('loss') ? ['lost', 'timeout'] : []) {
      const take = () => this.#lose(call, tag === 'timeout');
      steps.push({ actor: call, label, kind: 'fault', budget: 'loss', tag, take });
    }
    return steps;
  }

  #responseSteps(call: FakeCall): readonly EnabledStep[] {
    const { outcome } = call;
    if (outcome === undefined) return [];
    const label = `the response to ${call.label}`;
    const text = () => `receives the response to ${call.text()}${outcomeText(outcome)}`;
    const take = (fault?: ResponseFault) => this.#receive(call, outcome, fault, text);
    return [
      { actor: call, label, kind: 'progress', endsDeferral: call === this.#justDelayed, take },
      ...responseFaultSteps(call, label, ['crash', 'loss'], take),
    ];
  }

  async #send(call: FakeCall, fault: ResponseFault | undefined): Promise<void> {
    const context = this.#context;
    // The fake may change its arguments.
    const request = context.environment.mode.isLogged ? call.text() : '';
    context.fakes.invoke(call);
    await context.settle();
    const { outcome } = call;
    await this.#receive(call, outcome, fault, () => request + outcomeText(outcome));
  }

  async #receive(
    call: FakeCall,
    outcome: LiveCallOutcome | undefined,
    fault: ResponseFault | undefined,
    text: () => string,
  ): Promise<void> {
    const context = this.#context;
    context.observe(outcome === undefined ? 'waits' : 'error' in outcome ? 'throws' : 'returns');
    context.log(call, () => text() + (fault === undefined ? '' : RESPONSE_FAULT_TEXTS[fault]));
    if (fault === 'crash') await context.crash(call.task);
    else if (fault === 'loss') context.fakes.respond(call, { error: call.lossError() }, true);
    else if (fault === undefined && outcome !== undefined) context.fakes.respond(call, outcome);
  }

  #lose(call: FakeCall, isTimeout: boolean): void {
    const text = isTimeout ? 'times out on its way' : 'is lost';
    this.#context.log(call, () => `${call.text()} ${text}`);
    if (isTimeout) this.#timedOut.add(call);
    this.#context.fakes.respond(call, { error: call.lossError() }, true);
  }

  #orphanStep(call: FakeCall): EnabledStep {
    const take = () => {
      this.#orphans.delete(call);
      this.#context.log(call, () => orphanText(call.text()));
      this.#context.fakes.invoke(call);
    };
    return { actor: call, kind: 'fault', tag: 'orphan', label: call.label, take };
  }

  /** A fake that observes crashes takes no more requests from a crashed task. */
  #lateEffects(call: FakeCall): readonly EnabledStep[] {
    if (call.task.isDown && this.#context.fakes.observesCrashes) return [];
    const take = () => {
      this.#timedOut.delete(call);
      this.#context.log(call, () => `${call.text()}, which had timed out, takes effect`);
      this.#context.fakes.invoke(call);
    };
    return [{ actor: call, kind: 'fault', tag: 'stray', label: call.label, take }];
  }
}

function outcomeText(outcome: LiveCallOutcome | undefined): string {
  if (outcome === undefined) return ' waits';
  if ('error' in outcome) return ` ✗ ${valueText(outcome.error)}`;
  const { value } = outcome;
  if (value === undefined) return '';
  const isResponse = Object.prototype.toString.call(value) === '[object Response]';
  return ` → ${isResponse ? Reflect.get(Object(value), 'status') : valueText(value)}`;
}
