/**
 * Offers the steps of an execution on the network, by delay bounding. Each point has three stages: `reach` takes note of the last step,
 * `steps` lists what may happen and changes nothing, and the `take` of one of those steps charges its cost and lets it happen.
 */

import type { EnabledStep } from '../../reexecution/enabled-step.ts';
import type { Breadth } from './breadth.ts';
import type { Context } from './context.ts';
import { deviationsAt } from './deviations.ts';
import { Faults } from './faults.ts';
import { isDisturbing } from './ledger.ts';
import { withOptionalChoice } from './optional-choices.ts';
import { SharedTurns } from './shared-turns.ts';
import { StallRequests } from './stall-requests.ts';
import { type ChoicePoint, type Step, withCost } from './step.ts';
import { UsualOrder } from './usual-order.ts';

export class NetworkScheduler {
  readonly order: UsualOrder;
  readonly #context: Context;
  readonly #faults: Faults;
  readonly #turns: SharedTurns;
  readonly #stallRequests: StallRequests;
  /** Undefined while a question is open. */
  #point: ChoicePoint | undefined;
  /** The point that follows the question about waits. */
  #postponed: ChoicePoint | undefined;
  /** Whether the present point offers faults and deviations. */
  #isOpen = false;
  /** Whether the last step, apart from answers, was a fault or a deviation. */
  #followsDisturbance = false;

  constructor(context: Context) {
    this.#context = context;
    this.#faults = new Faults(context);
    this.order = new UsualOrder(context);
    this.#turns = new SharedTurns(context, this.order.delays);
    this.#stallRequests = new StallRequests(context, this.order);
  }

  /** Returns the step that is forced: it has no alternative, not even one with an extreme random number, and spends no budget. */
  reach(): EnabledStep | undefined {
    const { execution, ledger, questions, breadth } = this.#context;
    if (execution.environment.draws.hasExtreme) ledger.charge('draw');
    this.#faults.update();
    this.#point = questions.length > 0 ? undefined : this.#nextPoint();
    breadth.occasion = this.#occasion;
    this.#isOpen = this.#point !== undefined && this.#isNew(this.#point) && this.#hasChoices;
    if (this.#isOpen && ledger.left > 0) return undefined;
    const [first, second] = this.steps();
    return second || first?.budget ? undefined : first;
  }

  steps(): readonly EnabledStep[] {
    const { breadth, questions } = this.#context;
    const steps = this.#point ? this.#stepsAt(this.#point) : (questions[0] ?? []);
    return steps.map((step) => {
      const { actor, tag = '', label = '', budget, isDefault = false } = step;
      const kind = this.#kindOf(step);
      const level = { ...this.#context.levelAfter(step), rank: breadth.rankAfter(step, steps) };
      const take = () => {
        breadth.noteTaken(step, steps);
        return this.#take(step);
      };
      const listed = { actor, tag, label, kind, level, isDefault, take, ...(budget && { budget }) };
      return step.site
        ? { ...listed, site: step.site, variantNamed: this.#variantsOf(step) }
        : listed;
    });
  }

  #variantsOf(step: Step): EnabledStep['variantNamed'] {
    return (key) => {
      const take = step.variantNamed?.(key);
      return take && (() => this.#take({ ...step, take }));
    };
  }

  /** Where heartbeats first keep the nodes busy, it asks about the length of the waits instead, and returns undefined. */
  #nextPoint(): ChoicePoint | undefined {
    const { lull, phase, ledger } = this.#context;
    const point = this.#postponed ?? this.order.reach();
    const isWaiting = point.kind === 'alarm' && point.isDrained && phase !== 'recovery';
    const choices = isWaiting && !lull.waits ? lull.choices(phase === 'set-up') : [];
    // A request at a moment that a short wait reaches is tried only with short waits.
    const answers = ledger.has('moment') ? choices.slice(0, 1) : choices;
    this.#postponed = answers.length > 0 ? point : undefined;
    return this.#postponed ? void this.#context.ask(answers) : point;
  }

  get #occasion(): Breadth['occasion'] {
    if (this.#point?.kind === 'idle') return 'idle';
    return this.#point && this.#context.rounds.hasChanged ? 'change' : undefined;
  }

  /** Whether a point lies outside the set-up and the repeated heartbeats. */
  #isNew({ kind }: ChoicePoint): boolean {
    if (!this.order.hasUsualSetUp || kind === 'nothing') return false;
    if (this.order.requests.late.isUndisturbed) return kind === 'idle';
    return this.#context.rounds.isNew || kind === 'idle' || kind === 'release';
  }

  /** Whether any point could still offer more than the usual step. */
  get #hasChoices(): boolean {
    const { execution, ledger, phase } = this.#context;
    const { delays, deliveries, requests, stalls } = this.order;
    return (
      phase === 'requests' &&
      (ledger.left > 0 ||
        this.#faults.hasBudget ||
        this.#turns.isPossible ||
        requests.hasMore ||
        delays.held.length > 0 ||
        stalls.isActive ||
        deliveries.framing === 'split' ||
        execution.tasks.some(({ isDown }) => isDown) ||
        execution.fakeSteps.enabled().length > 0)
    );
  }

  /** The usual step comes first. The order of the others decides their names, and which counterexample is found. */
  #stepsAt(point: ChoicePoint): readonly Step[] {
    const [context, { order }] = [this.#context, this];
    const overtaken = this.#isOpen ? order.delays.overtaken : [];
    const releases = overtaken
      .filter((arrival) => point.kind !== 'release' || arrival !== point.delayed)
      .map((arrival) => order.delays.releases(arrival));
    const usual = order.stepsAt(point);
    // The order of the requests and the end of a stall is the essence of that fault, so it is no variation.
    const isStalled = point.kind === 'idle' && order.stalls.isActive;
    const events = [...(isStalled ? usual.map((step) => [step]) : [usual]), ...releases];
    const inStall = this.#stallRequests.stepsAt(this.#isOpen ? point : undefined);
    const steps = [
      ...inStall.usual,
      ...events.flatMap((steps) => steps.slice(0, 1)),
      ...events.flatMap((steps) => withCost('variation', steps.slice(1))),
      ...(this.#isOpen ? this.#turns.stepsAt(point) : []),
      ...inStall.others,
      ...(this.#isOpen ? deviationsAt(point, context, order, this.#followsDisturbance) : []),
      ...(this.#isOpen ? this.#faults.stepsAt(point, usual[0]) : []),
    ].filter(({ cost }) => context.ledger.affords(cost));
    return context.ledger.left > 0 ? steps : withOptionalChoice(steps, context.ledger);
  }

  /** The search tries a `choice` sooner than the other kinds. A harsh one only varies a fault that is late in its queue already. */
  #kindOf({ cost }: Step): EnabledStep['kind'] {
    if (cost === 'fault' || cost === 'stall') return 'fault';
    return cost !== 'harsh' && this.#context.ledger.priceOf(cost) > 0 ? 'deferral' : 'choice';
  }

  #take(step: Step): unknown {
    const { ledger, rounds, questions } = this.#context;
    const isDisturbance = isDisturbing(step.cost);
    if (this.#point) this.#leave(this.#point, isDisturbance);
    else questions.shift();
    ledger.charge(step.cost);
    if (isDisturbance) this.#context.disturb();
    if (step.round) rounds.begin(step.round);
    return step.take();
  }

  /** Notes what a point has offered, so that the next ones do not repeat it. */
  #leave(point: ChoicePoint, isDisturbance: boolean): void {
    const { rounds, clock } = this.#context;
    this.#followsDisturbance = isDisturbance;
    if (this.#isOpen) {
      this.#faults.noteOffered(point);
      this.#stallRequests.noteOffered(point);
      this.order.delays.noteOffered();
    } else if (rounds.isTracking && !this.#hasChoices) {
      rounds.stopTracking();
      clock.needsOrigins = false;
    }
  }
}
