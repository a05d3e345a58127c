/**
 * Decides where faults may strike. A connection may break just before each of its segments, and a node may crash after each of its steps.
 * When nothing is in flight, both may happen to each node that has taken a step since the last such point.
 * A partition may begin just before a segment that it holds up, and a pause just before a step of its node. Both may when the nodes are idle.
 */

import { isAmong } from '../../../language/spec/faults.ts';
import type { Task } from '../../reexecution/task.ts';
import type { End } from '../sockets/tcp.ts';
import { breakStep, isBreakable } from './breaks.ts';
import type { Context } from './context.ts';
import { crashStep } from './crashes.ts';
import { partitionSteps } from './partitions.ts';
import { pauseSteps } from './pauses.ts';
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
    return (['disconnect', 'partition', 'pause', 'crash'] as const).some(hasBudget);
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

  /** @param usual the step that would come next */
  stepsAt(point: ChoicePoint, usual: Step | undefined): readonly Step[] {
    const context = this.#context;
    const isNew = (end: End) => end.inbox.length > 0 || this.#offeredAt.get(end) !== end.traffic;
    const faults = withCost('fault', [
      ...this.#breakable(point).map((end) => breakStep(context, end, isNew(end))),
      ...this.#crashable(point).map((task) => crashStep(context, task)),
      ...this.#ofFakes(point),
    ]);
    return [...faults, ...withCost('stall', this.#stalls(point, usual))];
  }

  #stalls(point: ChoicePoint, usual: Step | undefined): readonly Step[] {
    const context = this.#context;
    if (point.kind === 'idle')
      return [...partitionSteps(context), ...pauseSteps(context, context.execution.tasks)];
    const end = point.kind === 'arrival' ? point.arrival.end : undefined;
    return [
      ...(end && end.inbox[0]?.kind !== 'accepted' ? partitionSteps(context, end) : []),
      ...pauseSteps(context, usual?.actor ? [usual.actor.task] : []),
    ];
  }

  #mayCrash(task: Task): boolean {
    const { execution, search } = this.#context;
    return (
      execution.hasBudget('crash') && !task.isDown && isAmong(task.name, search.settings.crashing)
    );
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
    const { tasks, current } = this.#context.execution;
    const hasStepped = ({ name }: Task) =>
      isDrained ? this.#stepped.has(name) : name === current?.task.name;
    return tasks.filter((task) => this.#mayCrash(task) && hasStepped(task));
  }

  /** The next call takes effect and its node crashes, or a call that a crash has left in flight takes effect. */
  #ofFakes(point: ChoicePoint): readonly Step[] {
    const { fakeSteps } = this.#context.execution;
    const source = point.kind === 'arrival' ? point.arrival.source : undefined;
    return fakeSteps
      .enabled()
      .filter(({ kind }) => kind === 'fault')
      .filter(
        ({ budget, actor }) => !budget || (actor && actor === source && this.#mayCrash(actor.task)),
      );
  }
}
