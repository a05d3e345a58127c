// The oracle for `network: 'any'`: a breadth-first search in a network that keeps every message. It counts every tick of the timers, and
// uses nothing of the fast engine. An adversary takes no steps: all that it can derive is simply in flight.

import { getOrCreate } from '../../../../checker/language/collections.ts';
import { adversaryOf } from '../../../../checker/language/model/adversary/definition.ts';
import type { ProtocolInstance } from '../../../../checker/language/model/instance.ts';
import type { Envelope } from '../../../../checker/language/model/subject.ts';
import type { Configuration } from '../../../../checker/language/spec/configuration.ts';
import { canonicalKey } from '../../../../checker/language/values/canonical-key.ts';
import { toStateValue } from '../../../../checker/language/values/state-value.ts';
import { exceededBound } from '../../../../checker/search/semantics/configured-system.ts';
import {
  casesOf,
  isWitness,
  type PredicateInput,
} from '../../../../checker/search/semantics/evaluate-predicate.ts';
import {
  type ProtocolState,
  viewOfProtocolState,
} from '../../../../checker/search/semantics/protocol-state.ts';
import { protocolSystem } from '../../../../checker/search/semantics/protocol-system.ts';
import { attemptedStep } from '../../../../checker/search/semantics/transition.ts';
import type {
  Successor,
  TransitionSystem,
} from '../../../../checker/search/semantics/transition-system.ts';
import { derivable } from '../../../unit/language/model/adversary/naive-search.ts';

interface ProcessView {
  readonly local: unknown;
  readonly timers: object;
  readonly status: string;
}

/** Identifies a combination of local states, sets of running timers and history, and optionally the status of each process. */
export const viewOf = (
  processes: readonly ProcessView[],
  history: unknown,
  hasStatus: boolean,
): string =>
  [
    ...processes.map(
      ({ local, timers, status }) =>
        `${canonicalKey(local)}[${Object.keys(timers).sort()}]${hasStatus ? status : ''}`,
    ),
    canonicalKey(history),
  ].join(' ');

export interface Unreduced {
  readonly views: ReadonlySet<string>;
  readonly viewsWithStatus: ReadonlySet<string>;
  /** The names of the properties that are violated or witnessed. A pruned step can violate one, but is no witness. */
  readonly decided: ReadonlySet<string>;
  /** The same without the pruned steps. */
  readonly decidedWithin: ReadonlySet<string>;
  /** The states without their messages, and the targets of the pruned steps. */
  readonly cores: readonly ProtocolState[];
  readonly prunedTargets: readonly ProtocolState[];
  /** For each state apart from its messages, the last set of messages that the search has found with it. */
  fullStates(): readonly ProtocolState[];
}

/** A state without its messages, with its number. */
interface Core {
  readonly id: number;
  readonly state: ProtocolState;
  /** The steps that need no message (-1) or one message. */
  readonly steps: Map<number, readonly { readonly core: Core; readonly sent: bigint }[]>;
}

/** Identifies a state without its messages. This network has neither clocks nor partitions. */
function coreKeyOf({ processes, faults, history }: ProtocolState): string {
  const keys = processes.map(
    ({ local, status, timers }) =>
      `${canonicalKey(local)} ${status} ${Object.entries(timers).sort()}`,
  );
  return `${keys} ${canonicalKey(faults)} ${canonicalKey(history)}`;
}

/** The state with at most one message in flight, to the process with the index `receiver`. */
const withMessage = (
  state: ProtocolState,
  receiver: number,
  envelope?: Envelope,
): ProtocolState => ({
  ...state,
  processes: state.processes.map((one, at) => ({
    ...one,
    inbox: envelope && at === receiver ? [envelope] : [],
  })),
});

const withMessages = (
  model: ProtocolInstance,
  state: ProtocolState,
  inFlight: readonly Envelope[],
): ProtocolState => ({
  ...state,
  processes: state.processes.map((one, at) => ({
    ...one,
    inbox: inFlight.filter(({ to }) => to === model.processes[at]!.id),
  })),
});

/** The reference semantics without loss and duplication, and a faster form of it for deliveries. */
function systemsOf(model: ProtocolInstance, configuration: Configuration) {
  const { environment } = configuration;
  const isWithinBounds = (state: ProtocolState) =>
    !exceededBound(configuration, state, viewOfProtocolState(model, state));
  const budget = { ...environment.budget, loss: 0, duplication: 0 };
  const system = protocolSystem(model, { ...environment, budget }, isWithinBounds);
  const passive = model.processes.map((one) => ({
    ...one,
    role: { ...one.role, actions: {} },
  }));
  const receiving = protocolSystem(
    { ...model, processes: passive },
    {
      ...environment,
      budget: { ...budget, crash: budget.tornWrite && budget.crash, restart: 0, diskLoss: 0 },
    },
    isWithinBounds,
  );
  return { system, receiving };
}

/** The messages that an adversary can send to the correct processes, once they have sent some. */
function derivedFrom(model: ProtocolInstance, sent: readonly Envelope[]): readonly Envelope[] {
  const adversary = adversaryOf(model);
  if (adversary === undefined) return [];
  const from = model.processes.find(({ roleName }) => roleName === adversary.name)!.id;
  const correct = model.processes.filter(({ id }) => id !== from);
  const signed = correct.map(({ id }) =>
    sent.flatMap((envelope) =>
      envelope.from === id && envelope.to === from ? envelope.message : [],
    ),
  );
  return derivable(adversary, signed).flatMap((message) =>
    correct.flatMap(({ id: to, role }) => (role.on?.[message.kind] ? { from, to, message } : [])),
  );
}

/** Numbers the messages, so that a set of them is a bit mask. */
function messageSets(model: ProtocolInstance) {
  const messages: Envelope[] = [];
  const numbers = new Map<string, number>();
  const derived = new Map<bigint, bigint>();
  const adversary = adversaryOf(model)?.name;
  const maskOf = (sent: readonly Envelope[]) =>
    sent.reduce((mask, envelope) => {
      const key = canonicalKey(envelope);
      if (!numbers.has(key)) numbers.set(key, messages.push(envelope) - 1);
      return mask | (1n << BigInt(numbers.get(key)!));
    }, 0n);
  const inFlightIn = (mask: bigint) =>
    [...messages.keys()].filter((message) => (mask >> BigInt(message)) & 1n);
  const withDerived = (mask: bigint) =>
    getOrCreate(derived, mask, () => {
      const sent = inFlightIn(mask).map((message) => messages[message]!);
      return mask | maskOf(derivedFrom(model, sent));
    });
  const deliverableIn = (mask: bigint) =>
    inFlightIn(withDerived(mask)).filter((message) => messages[message]!.to.role !== adversary);
  return { messages, maskOf, deliverableIn };
}

/** The names of the properties that a state or a step violates or witnesses. */
const decidedAt = (
  properties: Configuration['properties'],
  moment: PredicateInput,
): readonly string[] =>
  properties.flatMap(({ name, kind, predicate }) =>
    [...casesOf(predicate, moment)].some(({ verdict }) => (verdict === true) === isWitness(kind))
      ? name
      : [],
  );

/** Collects what the states and steps of a search show. */
function recorderOf(configuration: Configuration, system: TransitionSystem<ProtocolState>) {
  const { properties } = configuration;
  const invariants = properties.filter(({ kind }) => !isWitness(kind));
  const found = {
    views: new Set<string>(),
    viewsWithStatus: new Set<string>(),
    decided: new Set<string>(),
    decidedWithin: new Set<string>(),
    cores: [] as ProtocolState[],
    prunedTargets: [] as ProtocolState[],
  };
  const evaluate = (moment: PredicateInput, isPruned: boolean) => {
    for (const name of decidedAt(isPruned ? invariants : properties, moment)) {
      found.decided.add(name);
      if (!isPruned) found.decidedWithin.add(name);
    }
  };
  const addState = (state: ProtocolState) => {
    found.cores.push(state);
    found.views.add(viewOf(state.processes, state.history, false));
    found.viewsWithStatus.add(viewOf(state.processes, state.history, true));
    evaluate({ state: system.view(state) }, false);
  };
  /** Returns whether the step is within the bounds. */
  const addStep = (before: ProtocolState, { target, step }: Successor<ProtocolState>) => {
    const state = system.view(target);
    const isPruned = exceededBound(configuration, target, state) !== undefined;
    if (isPruned) found.prunedTargets.push(target);
    if (isPruned || step !== undefined)
      evaluate({ state, before: system.view(before), step }, isPruned);
    return !isPruned;
  };
  return { found, addState, addStep };
}

/** Returns undefined if there are more than `maxCores` states apart from their messages, or many times as many with them. */
export function unreducedSearch(
  configuration: Configuration,
  maxCores: number,
): Unreduced | undefined {
  const { model } = configuration;
  if (model.kind !== 'protocol') throw new Error('only a protocol has a network');
  const { system, receiving } = systemsOf(model, configuration);
  const record = recorderOf(configuration, system);
  const { messages, maskOf, deliverableIn } = messageSets(model);
  const cores = new Map<string, Core>();

  const coreOf = (whole: ProtocolState): Core => {
    const key = coreKeyOf(whole);
    if (!cores.has(key)) {
      const state = toStateValue(withMessage(whole, -1));
      cores.set(key, { id: cores.size, state, steps: new Map() });
      record.addState(state);
    }
    return cores.get(key)!;
  };
  const take = (step: Successor<ProtocolState>, before: ProtocolState) =>
    record.addStep(before, step)
      ? [{ core: coreOf(step.target), sent: maskOf(step.sent ?? []) }]
      : [];
  const stepsOf = ({ state, steps }: Core, message: number) => {
    if (!steps.has(message)) {
      const envelope = messages[message];
      const receiver = model.processes.findIndex(({ id }) => id === envelope?.to);
      const all = (envelope ? receiving : system).successors(
        withMessage(state, receiver, envelope),
      );
      steps.set(
        message,
        all.flatMap((one) =>
          envelope && attemptedStep(one.transition).kind !== 'deliver' ? [] : take(one, state),
        ),
      );
    }
    return steps.get(message)!;
  };

  const queue = system.initial.map((state) => ({
    core: coreOf(state),
    sent: maskOf(state.processes.flatMap(({ inbox }) => inbox)),
  }));
  const seen = new Set<string>();
  for (const { core, sent } of queue) {
    if (cores.size > maxCores || queue.length > 50 * maxCores) return undefined;
    const inFlight = deliverableIn(sent);
    for (const step of [-1, ...inFlight].flatMap((message) => stepsOf(core, message))) {
      const next = { core: step.core, sent: sent | step.sent };
      if (seen.size < seen.add(`${next.core.id} ${next.sent}`).size) queue.push(next);
    }
  }
  const fullStates = () =>
    Array.from(new Map(queue.map(({ core, sent }) => [core, sent])), ([{ state }, sent]) =>
      withMessages(
        model,
        state,
        deliverableIn(sent).map((message) => messages[message]!),
      ),
    );
  return { ...record.found, fullStates };
}
