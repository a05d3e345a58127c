/**
 * Classifies steps by their cause. A guided search charges for spontaneous steps and faults but not for their consequences, so it prefers
 * executions with few of them.
 */

import { isCompletion } from '../../../language/model/mutable/event-loop.ts';
import type { Transition } from '../../semantics/transition.ts';
import type { StepLabels } from '../steps/step-labels.ts';

/**
 * A process takes a spontaneous step of its own accord, as in a timeout, a request or a Byzantine process's forged message. A consequence,
 * such as a delivery, follows from earlier steps. The actions of a state-machine model do not say which they are.
 */
export type Cause = 'spontaneous' | 'consequence' | 'action' | 'crash' | 'fault';

const CAUSES: Readonly<Record<Transition['kind'], Cause>> = {
  act: 'spontaneous',
  timer: 'spontaneous',
  lie: 'spontaneous',
  action: 'action',
  crash: 'crash',
  loss: 'fault',
  duplication: 'fault',
  pause: 'fault',
  partition: 'fault',
  jump: 'fault',
  drift: 'fault',
  byzantine: 'fault',
  late: 'fault',
  disconnect: 'fault',
  overtake: 'fault',
  notice: 'consequence',
  deliver: 'consequence',
  discard: 'consequence',
  restart: 'consequence',
  resume: 'consequence',
  heal: 'consequence',
  tick: 'consequence',
  'clock tick': 'consequence',
};

/** The cause of a step, the id of the process that takes it, and the id of the sender of its message. */
interface StepInfo {
  readonly cause: Cause;
  readonly process: string | undefined;
  readonly from: string | undefined;
}

/** Gives the cause of a step and the processes that it involves, cached by the step's label. */
export class StepCauses {
  readonly #labels: StepLabels;
  /** By label. */
  readonly #infos: (StepInfo | undefined)[] = [];

  constructor(labels: StepLabels) {
    this.#labels = labels;
  }

  causeOf(label: number): Cause {
    return this.#infoOf(label).cause;
  }

  /** Whether a process takes the step, or sent its message. */
  involves(label: number, id: string): boolean {
    const { process, from } = this.#infoOf(label);
    return process === id || from === id;
  }

  #infoOf(label: number): StepInfo {
    // A sparse array would be slow.
    while (this.#infos.length <= label) this.#infos.push(undefined);
    this.#infos[label] ??= infoOf(this.#labels.transitionOf(label)!);
    return this.#infos[label];
  }
}

const infoOf = (step: Transition): StepInfo => ({
  cause: step.kind === 'act' && isCompletion(step.action) ? 'consequence' : CAUSES[step.kind],
  process: 'process' in step ? step.process : undefined,
  from: 'from' in step ? step.from : undefined,
});
