/**
 * Decides where faults may strike. A connection may break just before each of its segments, and a node may crash after each of its steps.
 * When nothing is in flight, both may happen to each node that has taken a step since the last such point.
 */

import type { Task } from '../../reexecution/task.ts';
import type { End } from '../sockets/tcp.ts';
import { breakStep, isBreakable } from './breaks.ts';
import type { Context } from './context.ts';
import { crashStep } from './crashes.ts';
import { type ChoicePoint, type Step, withCost } from './step.ts';

export class Faults {
  readonly #context: Context;
  /** The nodes that have taken a step since faults were last offered with nothing in flight. */
  readonly #stepped = new Set<string | undefined>();
  /** The traffic that each connection had carried when it could last break with nothing in flight. */
  readonly #offeredAt = new Map<End, number>();

  constructor(context: Context) {
    this.#context = context;
  }

  get hasBudget(): boolean {
    const { hasBudget } = this.#context.execution;
    return hasBudget('disconnect') || hasBudget('crash');
  }

  /** Call it at each point. */
  update(): void {
    this.#stepped.add(this.#context.execution.current?.task.name);
  }

  /** Call it when the execution leaves a point at which faults could strike. */
  noteOffered(point: ChoicePoint): void {
    for (const end of this.#breakable(point))
      if (end.inbox.length === 0) this.#offeredAt.set(end, end.traffic);
    if (point.isDrained) this.#stepped.clear();
  }

  stepsAt(point: ChoicePoint): readonly Step[] {
    const context = this.#context;
    const isNew = (end: End) => end.inbox.length > 0 || this.#offeredAt.get(end) !== end.traffic;
    return withCost('fault', [
      ...this.#breakable(point).map((end) => breakStep(context, end, isNew(end))),
      ...this.#crashable(point).map((task) => crashStep(context, task)),
      ...this.#ofFakes(point),
    ]);
  }

  /** One end of each connection that may break. A call of a fake counts like a segment for the connections of its node. */
  #breakable(point: ChoicePoint): readonly End[] {
    const { execution, network } = this.#context;
    if (!execution.hasBudget('disconnect')) return [];
    const arrival = point.kind === 'arrival' ? point.arrival : undefined;
    const isAffected = ({ node }: End) =>
      point.isDrained ? this.#stepped.has(node) : node === arrival?.node;
    const ends = arrival?.end
      ? [arrival.end]
      : network.dialled.filter((end) => isAffected(end) || isAffected(end.peer));
    return ends.filter(isBreakable);
  }

  #crashable({ isDrained }: ChoicePoint): readonly Task[] {
    const { hasBudget, tasks, current } = this.#context.execution;
    const hasStepped = ({ name }: Task) =>
      isDrained ? this.#stepped.has(name) : name === current?.task.name;
    return hasBudget('crash') ? tasks.filter((task) => !task.isDown && hasStepped(task)) : [];
  }

  /** The next call takes effect and its node crashes, or a call that a crash has left in flight takes effect. */
  #ofFakes(point: ChoicePoint): readonly Step[] {
    const { fakeSteps, hasBudget } = this.#context.execution;
    const source = point.kind === 'arrival' ? point.arrival.source : undefined;
    return fakeSteps
      .enabled()
      .filter(({ kind }) => kind === 'fault')
      .filter(({ budget, actor }) => !budget || (actor === source && hasBudget(budget)));
  }
}
