/** The steps in which a node starts, or one of its requests begins. A remark tells the reader of a trace why it begins at that time. */

import { nameOf } from '../../reexecution/enabled-step.ts';
import type { Task } from '../../reexecution/task.ts';
import { durationText } from '../trace/duration.ts';
import type { Context } from './context.ts';
import { LateRequests } from './late-requests.ts';
import { type Step, withCost } from './step.ts';

export class Requests {
  readonly late: LateRequests;
  readonly #context: Context;

  constructor(context: Context) {
    this.#context = context;
    this.late = new LateRequests(context);
  }

  get hasMore(): boolean {
    return this.#context.execution.tasks.some(({ idleCalls }) => idleCalls.length > 0);
  }

  get #awake(): readonly Task[] {
    return this.#context.execution.tasks.filter(({ isPaused }) => !isPaused);
  }

  start(task: Task): Step {
    const take = () => {
      this.#context.journal.beginRound();
      task.begin('', 'starts');
    };
    return { actor: { task, call: '' }, label: 'begins', take };
  }

  /** The next request of each node. */
  inTurn(remark?: string): readonly Step[] {
    return this.#awake.flatMap((task) =>
      task.idleCalls.slice(0, 1).map((call) => this.#begin(task, call, remark)),
    );
  }

  /** Usually the node that was declared first begins. */
  whenIdle(): readonly Step[] {
    const steps = this.inTurn();
    return [...steps.slice(0, 1), ...withCost('reorder', steps.slice(1))];
  }

  /** The later requests of each node. */
  outOfTurn(): readonly Step[] {
    return this.#awake.flatMap((task) =>
      task.idleCalls.slice(1).map((call) => this.#begin(task, call, 'out of turn')),
    );
  }

  postponements(): readonly Step[] {
    return this.late.steps(this.inTurn().flatMap(({ actor }) => (actor ? nameOf(actor) : [])));
  }

  #begin(task: Task, call: string, remark: string | undefined): Step {
    const { journal, network, lull } = this.#context;
    const wait = network.time - lull.since;
    const take = () => {
      journal.beginRound(this.late.isWaiting ? `after a pause of ${durationText(wait)}` : remark);
      this.late.noteRequest();
      this.#context.disturb('request');
      task.begin(call);
    };
    return { actor: { task, call }, label: 'begins', take };
  }
}
