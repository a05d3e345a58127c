/**
 * Chooses the steps of a walk so that one causal chain runs at a time. A chain is an action or a timeout with the deliveries that follow
 * from it or, in a state-machine model, the consecutive actions of one process.
 *
 * As in PCT (Burckhardt et al., 2010), each chain has a random priority, which a preemption lowers. Here a priority is a virtual time at
 * which the chain is due, so that an action that is always enabled cannot starve the others.
 */

import { getOrCreate } from '../../../language/collections.ts';
import { stringifyJson } from '../../../language/values/canonical.ts';
import { exactKindOf, type Transition } from '../../semantics/transition.ts';
import type { StepLabels } from '../steps/step-labels.ts';
import type { SlowLinks } from './slow-links.ts';
import { type Cause, StepCauses } from './step-causes.ts';

/** A step that keeps its identity while other steps are taken, such as the delivery of one message. Its label may change. */
interface PendingStep {
  readonly name: string;
  readonly cause: Cause;
  /** The process that takes it, or the member of a state-machine model's action. */
  readonly actor: string | undefined;
  readonly sender: string | undefined;
  /** The last turn in which it was enabled. */
  turn: number;
  due: number;
}

/** How one walk treats all steps of one name. Walks that differ in this way reach more extreme states (swarm testing). */
interface Bias {
  readonly meanDelay: number;
  /** Which alternative of a step to take. Random choices would rarely let a request fail many times in a row. */
  readonly alternative: (typeof ALTERNATIVES)[number];
}

const ALTERNATIVES = ['first', 'last', 'any', 'any', 'any', 'any'] as const;

/** Within a walk, some kinds of step start chains up to this many times as often as others. */
const MAX_BIAS = 8;

/** A preempted chain waits this many times as long as a new one, on average. */
const PREEMPTION_DELAY = 32;

/** A message on a slow link usually waits until nothing else is left to do. */
const SLOW_LINK_DELAY = 1000;

export class ChainScheduler {
  /** The actor that began or resumed the running chain. */
  initiator: string | undefined;
  /** The steps of all walks that were the only way to continue their chain, unlike the deliveries of a broadcast. */
  sequentialSteps = 0;
  readonly #labels: StepLabels;
  readonly #causes: StepCauses;
  readonly #random: (limit: number) => number;
  readonly #byLabel: (PendingStep | undefined)[] = [];
  readonly #byKey = new Map<string, PendingStep>();
  readonly #biases = new Map<string, Bias>();
  readonly #links: SlowLinks;
  #enabled: readonly PendingStep[] = [];
  #previous: PendingStep | undefined;
  #turn = 0;
  #now = 0;

  constructor(labels: StepLabels, links: SlowLinks, random: (limit: number) => number) {
    this.#labels = labels;
    this.#causes = new StepCauses(labels);
    this.#random = random;
    this.#links = links;
  }

  beginWalk(): void {
    this.#biases.clear();
    this.#links.beginWalk();
    this.#previous = undefined;
    this.#turn++;
    this.#now = 0;
  }

  /** Begins a turn with the labels of the enabled steps. The other methods refer to these steps by their indices. */
  offer(labels: readonly number[]): void {
    this.#enabled = labels.map((label) => this.#stepOf(label));
    for (const step of this.#enabled) {
      if (step.turn < this.#turn && !isFault(step))
        step.due = this.#now + this.#initialDelayOf(step);
      step.turn = this.#turn + 1;
    }
    this.#turn++;
  }

  /** The step that is due first; undefined if only faults are enabled. */
  next(): number | undefined {
    const index = this.#earliest((step) => step.due);
    if (index === undefined) return undefined;
    const step = this.#enabled[index]!;
    const { alternative } = this.#biasOf(step);
    if (alternative === 'any') return index;
    return alternative === 'first' ? this.#enabled.indexOf(step) : this.#enabled.lastIndexOf(step);
  }

  randomFault(): number | undefined {
    return this.#earliest((step) => (isFault(step) ? this.#delayOf(step) : Infinity));
  }

  continuesChain(index: number): boolean {
    return this.#enabled[index]!.due === this.#now;
  }

  /** Postpones a step, and the others that its actor could take in the running chain. The rest of a broadcast continues. */
  preempt(index: number): void {
    const preempted = this.#enabled[index]!;
    const due = this.#now + PREEMPTION_DELAY * this.#delayOf(preempted);
    for (const step of this.#enabled)
      if (step.actor === preempted.actor && step.due === this.#now) step.due = due;
  }

  /** Ends the partitions, and makes every postponed delivery due. */
  heal(): void {
    this.#links.heal();
    for (const step of this.#enabled) if (step.cause === 'consequence') step.due = this.#now;
  }

  take(index: number): void {
    const step = this.#enabled[index]!;
    step.turn = -1;
    if (this.#enabled.every((other) => other === step || other.due !== this.#now))
      this.sequentialSteps++;
    // The recovery from a fault is a chain of its own, or no fault would last.
    this.#previous = isFault(step) ? undefined : step;
    if (isFault(step) || step.due === this.#now) return;
    this.#now = step.due;
    this.initiator = step.actor;
    this.#links.beginChain();
  }

  /** Breaks ties at random. */
  #earliest(timeOf: (step: PendingStep) => number): number | undefined {
    let best: number | undefined;
    let minTime = Number.MAX_VALUE;
    let ties = 0;
    for (let index = 0; index < this.#enabled.length; index++) {
      const time = timeOf(this.#enabled[index]!);
      if (time > minTime) continue;
      ties = time < minTime ? 1 : ties + 1;
      minTime = time;
      if (this.#random(ties) === 0) best = index;
    }
    return best;
  }

  #initialDelayOf(step: PendingStep): number {
    const { sender, actor } = step;
    if (sender && actor && this.#links.isSlow(sender, actor))
      return SLOW_LINK_DELAY * this.#delayOf(step);
    return follows(step, this.#previous) ? 0 : this.#delayOf(step);
  }

  /** Delays are distributed exponentially, so a step that has waited is as likely to come next as a new one. */
  #delayOf(step: PendingStep): number {
    return -this.#biasOf(step).meanDelay * Math.log(this.#fraction());
  }

  #biasOf({ name }: PendingStep): Bias {
    return getOrCreate(this.#biases, name, () => ({
      meanDelay: MAX_BIAS ** this.#fraction(),
      alternative: ALTERNATIVES[this.#random(ALTERNATIVES.length)]!,
    }));
  }

  #fraction(): number {
    return (this.#random(2 ** 30) + 0.5) / 2 ** 30;
  }

  #stepOf(label: number): PendingStep {
    // A sparse array would be slow.
    while (this.#byLabel.length <= label) this.#byLabel.push(undefined);
    this.#byLabel[label] ??= this.#identify(label, this.#labels.transitionOf(label)!);
    return this.#byLabel[label];
  }

  #identify(label: number, transition: Transition): PendingStep {
    const [name, actor] = [nameOf(transition), actorOf(transition)];
    const sender = 'from' in transition ? transition.from : undefined;
    const key = `${name} ${actor} ${sender} ${this.#labels.messageOf(label)}`;
    return getOrCreate(this.#byKey, key, () => {
      const cause = this.#causes.causeOf(label);
      return { name, actor, sender, cause, turn: -1, due: Infinity };
    });
  }
}

const isFault = ({ cause }: PendingStep): boolean => cause === 'fault' || cause === 'crash';

/** Whether a step belongs to the chain of the step that has enabled it. A tick has no actor, and begins a chain. */
function follows({ cause, actor }: PendingStep, previous: PendingStep | undefined): boolean {
  if (previous === undefined) return false;
  if (cause === 'action') return actor === previous.actor;
  return cause === 'consequence' && actor !== undefined;
}

function nameOf(transition: Transition): string {
  if ('action' in transition) return `action ${transition.action}`;
  return 'timer' in transition ? `timer ${transition.timer}` : exactKindOf(transition);
}

function actorOf(transition: Transition): string | undefined {
  if ('process' in transition) return transition.process;
  return 'member' in transition ? stringifyJson(transition.member ?? null) : undefined;
}
