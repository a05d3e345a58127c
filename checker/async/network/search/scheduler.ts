/**
 * Lists the steps of an execution on the network, by delay bounding: the usual step, the choices that are free, the deviations, which cost
 * one preemption each, and the faults.
 */

import { type EnabledStep, isStart } from '../../reexecution/enabled-step.ts';
import { End } from '../sockets/tcp.ts';
import { type Context, preceded } from './context.ts';
import { Faults } from './faults.ts';
import type { Framing } from './framing.ts';
import { type ChoicePoint, UsualOrder } from './usual-order.ts';

export class NetworkScheduler {
  readonly order: UsualOrder;
  readonly faults: Faults;
  preemptionsLeft: number;
  readonly #context: Context;
  /** The framing of the set-up. An execution with another than `apart` keeps it, and has no faults or deviations. */
  #framing: Framing | undefined;
  /** Whether the last step was a fault or a deviation. */
  #wasDisturbed = false;
  #hasExtremeDraw = false;
  #hasVaried = false;
  #isHarsh = false;
  /** The nodes that have taken a step since faults were last offered with nothing in flight. */
  readonly #stepped = new Set<string | undefined>();
  /** Whether the present point offers faults and deviations. */
  #isOpen = false;

  constructor(context: Context) {
    this.#context = context;
    this.faults = new Faults(context, this.#asHarsh);
    this.preemptionsLeft = context.search.settings.preemptions;
    this.order = new UsualOrder(context, () => {
      this.order.rounds.isTracking = true;
      if (this.#framing !== 'apart') return;
      this.order.deliveries.framing = undefined;
      context.journal.endSetUp();
    });
    this.order.deliveries.onConnect = ({ node, peer }) => {
      context.search.hasConnected = true;
      for (const name of [node, peer.node]) this.faults.outages.delete(name);
    };
  }

  /** A step is forced if it has no alternative, not even one with an extreme random number, and spends no budget. */
  next(): { readonly steps: readonly EnabledStep[]; readonly isForced: boolean } {
    if (this.#context.execution.environment.draws.hasExtreme && !this.#hasExtremeDraw) {
      this.#hasExtremeDraw = true;
      this.preemptionsLeft--;
    }
    this.#isOpen = false;
    const steps = this.faults.nextQuestion() ?? this.#firstChoice() ?? this.#steps();
    const mayDraw = this.#isOpen && this.preemptionsLeft > 0;
    return { steps, isForced: steps.length === 1 && !mayDraw && steps[0]?.budget === undefined };
  }

  #firstChoice(): readonly EnabledStep[] | undefined {
    if (this.#framing !== undefined) return undefined;
    return (['apart', 'split', 'merged', 'shifted'] as const).map((framing) =>
      preceded(this.#frame(framing), () => {
        this.#framing = framing;
      }),
    );
  }

  #frame(framing: Framing): EnabledStep {
    const take = () => {
      this.order.deliveries.framing = framing;
    };
    return { actor: undefined, kind: 'choice', tag: `writes:${framing}`, label: '', take };
  }

  #steps(): readonly EnabledStep[] {
    const { order } = this;
    const wasDisturbed = this.#wasDisturbed;
    this.#wasDisturbed = false;
    this.#stepped.add(this.#context.execution.current?.task.name);
    const point = order.next();
    if (order.rounds.isTracking && !this.#hasChoices) order.rounds.stopTracking();
    const isNew = order.rounds.isNew || point.isIdle === true || point.endsDelay === true;
    this.#isOpen =
      order.phase === 'requests' && this.#framing === 'apart' && isNew && this.#hasChoices;
    const choices = [point.usual, ...(this.#isOpen ? order.arrivals.releases(false) : [])];
    const usual = choices.flatMap((steps) => steps.slice(0, 1));
    const variations = choices.flatMap((steps) => steps.slice(1)).flatMap(this.#asVariation);
    if (!this.#isOpen || point.usual.length === 0) return [...usual, ...variations];
    const free = this.#freeRequests(point);
    const deviations = this.preemptionsLeft > 0 ? this.#deviations(point, free, wasDisturbed) : [];
    return [
      ...usual,
      ...variations,
      ...free,
      ...deviations.map((step) => this.#asDeviation(step)),
      ...this.#faultsAt(point).flatMap((step) => this.#asFault(step)),
    ];
  }

  /** Variations are free, except that all of them together cost one preemption in an execution that also has a fault. */
  readonly #asVariation = (step: EnabledStep): readonly EnabledStep[] => {
    const isCharged = this.faults.hasStruck && !this.#hasVaried;
    if (isCharged && this.preemptionsLeft === 0) return [];
    const vary = () => {
      this.#hasVaried = true;
      if (isCharged) this.preemptionsLeft--;
    };
    return [{ ...preceded(step, vary), kind: isCharged ? 'deferral' : 'choice' }];
  };

  /** A fault may be silent, or end inside a write, without any preemption. If there are some, that takes the place of one. */
  readonly #asHarsh = (step: EnabledStep): readonly EnabledStep[] => {
    const { preemptions } = this.#context.search.settings;
    if (preemptions === 0 || this.#isHarsh) return [step];
    const spend = () => {
      this.#isHarsh = true;
      this.preemptionsLeft--;
    };
    return this.preemptionsLeft > 0 ? [preceded(step, spend)] : [];
  };

  #asFault(step: EnabledStep): readonly EnabledStep[] {
    const isCharged = this.#hasVaried && !this.faults.hasStruck;
    if (isCharged && this.preemptionsLeft === 0) return [];
    const charge = () => {
      if (isCharged) this.preemptionsLeft--;
    };
    return [preceded(this.#disturbing(step), charge)];
  }

  /** Whether it can still matter which rounds are repetitions. */
  get #hasChoices(): boolean {
    const { execution } = this.#context;
    const { phase, arrivals, deliveries } = this.order;
    return (
      phase === 'requests' &&
      (this.preemptionsLeft > 0 ||
        arrivals.hasDelays ||
        arrivals.ofFakes.length > 0 ||
        deliveries.framing === 'split' ||
        execution.hasBudget('disconnect') ||
        execution.hasBudget('crash') ||
        execution.tasks.some(({ idleCalls, isDown }) => isDown || idleCalls.length > 0))
    );
  }

  /** A request is free during an outage, whenever the nodes wait or one dials again. So is one that is late anyway, or overtakes the longest delay. */
  #freeRequests({ isDrained, endsDelay, arrival, usual }: ChoicePoint): readonly EnabledStep[] {
    const source = arrival?.source;
    const isDialling = source instanceof End && source.inbox[0]?.kind === 'connect';
    const isFree =
      (this.faults.outages.size > 0 && (isDrained || isDialling)) ||
      (this.order.isLate && isDrained) ||
      endsDelay;
    return isFree && !usual.some(isStart)
      ? this.order.requests(endsDelay ? 'during the delay' : 'during the outage')
      : [];
  }

  #deviations(
    point: ChoicePoint,
    free: readonly EnabledStep[],
    wasDisturbed: boolean,
  ): readonly EnabledStep[] {
    const { arrival, alarm, isIdle, usual } = point;
    const { order } = this;
    const ties = alarm ? this.#context.clock.tiesOf(alarm) : [];
    return [
      ...([...usual, ...free].some(isStart) ? [] : order.requests('early')),
      ...(isIdle ? [...order.requests('out of turn', 1, Infinity), ...this.#lateRequests()] : []),
      ...(wasDisturbed && order.deliveries.framing !== 'split' ? [this.#frame('split')] : []),
      ...ties.flatMap((tie) => order.ring(tie).usual),
      ...(arrival && alarm ? arrival.steps() : []),
      ...(arrival && !alarm ? order.arrivals.delaysOf(arrival) : []),
    ];
  }

  #lateRequests(): readonly EnabledStep[] {
    const { execution, clock } = this.#context;
    const usesClock = clock.next !== undefined || execution.environment.hasReadDate;
    if (this.order.isLate || !usesClock) return [];
    const take = () => {
      this.order.isLate = true;
    };
    return [{ actor: undefined, kind: 'deferral', tag: 'wait:long', label: '', take }];
  }

  /** A connection may break just before each of its segments, and a node may crash after each of its steps. Both may when nothing is in flight. */
  #faultsAt({ arrival, alarm, isDrained }: ChoicePoint): readonly EnabledStep[] {
    const { execution, network } = this.#context;
    const { source, node: receiver } = (alarm ? undefined : arrival) ?? {};
    const stepped = isDrained ? this.#takeStepped() : [execution.current?.task.name];
    const nodes = isDrained ? stepped : [receiver];
    const isAffected = ({ node, peer }: End) => nodes.includes(node) || nodes.includes(peer.node);
    const ends = source instanceof End ? [source] : network.dialled.filter(isAffected);
    const running = execution.tasks.filter(({ name }) => stepped.includes(name));
    const ofFakes = this.order.arrivals.ofFakes.filter(
      ({ kind, budget, actor }) =>
        kind === 'fault' && (!budget || (actor === source && execution.hasBudget(budget))),
    );
    return [...this.faults.breaks(ends), ...this.faults.crashes(running), ...ofFakes];
  }

  #takeStepped(): readonly (string | undefined)[] {
    const nodes = [...this.#stepped];
    this.#stepped.clear();
    return nodes;
  }

  #asDeviation(step: EnabledStep): EnabledStep {
    const spend = () => void this.preemptionsLeft--;
    return { ...preceded(this.#disturbing(step), spend), kind: 'deferral', delayedStep: undefined };
  }

  #disturbing(step: EnabledStep): EnabledStep {
    return preceded(step, () => {
      this.#wasDisturbed = this.order.rounds.isDisturbed = true;
      this.order.disturb();
    });
  }
}
