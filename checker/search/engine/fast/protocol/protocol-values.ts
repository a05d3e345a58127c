import { ModelError } from '../../../../language/errors.ts';
import type { Message, Send } from '../../../../language/model/effects.ts';
import { idsOfRole, ticksOf } from '../../../../language/model/found-by-name.ts';
import type { Process, ProtocolInstance } from '../../../../language/model/instance.ts';
import {
  type AnyContext,
  type Delivered,
  type ProcessContext,
  withClock,
} from '../../../../language/model/role.ts';
import type { Environment } from '../../../../language/spec/faults.ts';
import type { ProcessId } from '../../../../language/values/process-id.ts';
import { isOverConnection } from '../../../semantics/inbox.ts';
import type { MessageForm } from '../../../semantics/transition.ts';
import { Receivers } from '../../unhandled.ts';
import { currentCopier } from '../memo/call-context.ts';
import { Interner } from '../memo/interner.ts';
import { firstOf, internPair, pairInterner, secondOf } from '../memo/pair-interner.ts';
import { TupleInterner } from '../memo/tuple-interner.ts';
import { type Condition, Conditions } from './conditions.ts';
import { Inboxes } from './inboxes.ts';
import { UnsentFields } from './unsent-fields.ts';

/**
 * The messages that one transition sends to one process: the number of the receiver, and the envelopes as an interned tuple. The tuple
 * `[-1 - process]` sends nothing, but ends the connections from a process.
 */
export interface MessageBatch {
  readonly to: number;
  readonly envelopes: number;
}

const NO_BATCHES: readonly MessageBatch[] = [];

/**
 * Interns the values of a protocol: local states, conditions, messages, envelopes, inboxes and events of the history.
 *
 * A local id stands for a local state and a condition, as an interned pair. "Local" as a parameter always means a local id.
 */
export class ProtocolValues {
  readonly name: string;
  readonly roles: ProtocolInstance['roles'];
  readonly processes: readonly Process[];
  readonly locals = new Interner();
  readonly conditions = new Conditions();
  readonly messages = new Interner();
  /** Envelopes, as pairs of (number of the sender, id of the message). */
  readonly envelopes = pairInterner();
  readonly inboxes: Inboxes;
  /** The tuples of envelopes in message batches. */
  readonly batches = new TupleInterner();
  readonly events = new Interner();
  readonly unsentFields = new UnsentFields();
  /** See `Exploration`. */
  readonly sent = new Receivers();
  /** Whether the network is FIFO: then a batch keeps the sending order. */
  readonly #isOrdered: boolean;
  readonly #hasConnections: boolean;
  readonly #numbers: ReadonlyMap<ProcessId, number>;
  readonly #surroundings: readonly ProcessContext[];
  /** For each process its context, by the id of its condition. */
  readonly #contexts: readonly AnyContext[][];
  /** Messages as handlers get them, by envelope. */
  readonly #delivered: Delivered<Message>[] = [];
  /** The pairs of (state, condition) that local ids stand for. */
  readonly localPairs = pairInterner();

  constructor({ name, roles, processes }: ProtocolInstance, environment: Environment) {
    this.name = name;
    this.roles = roles;
    this.processes = processes;
    this.#isOrdered = environment.network === 'fifo';
    this.inboxes = new Inboxes(
      environment,
      (envelope) => this.senderOf(envelope),
      (envelope) => isOverConnection(environment, { message: this.message(envelope) }),
    );
    this.#hasConnections = environment.connections.length > 0;
    this.#numbers = new Map(processes.map(({ id }, number) => [id, number]));
    const all = (roleName: string) => idsOfRole(this, roleName);
    this.#surroundings = processes.map(({ id, roleName }) => ({
      self: id,
      peers: Object.freeze(all(roleName).filter((other) => other !== id)),
      all,
    }));
    this.#contexts = processes.map(() => []);
  }

  process(number: number): Process {
    return this.processes[number]!;
  }

  /** The context that handlers of a process get in a condition. */
  context(number: number, condition: Condition): AnyContext {
    const id = this.conditions.idOf(condition);
    const contexts = this.#contexts[number]!;
    const known = contexts[id];
    if (known !== undefined) return known;
    const { timers, clock } = condition;
    const remaining = (timer: string) => ticksOf(this, timers, timer);
    const readable = {
      ...this.#surroundings[number]!,
      remaining,
      isRunning: (timer: string) => (remaining(timer) ?? 0) > 0,
    };
    const context = Object.freeze(withClock(readable, clock));
    contexts[id] = context;
    return context;
  }

  localId(value: unknown, condition: Condition): number {
    return this.#pair(this.locals.idOf(value), this.conditions.idOf(condition));
  }

  /** The same local state in another condition. */
  withCondition(local: number, condition: Condition): number {
    return this.#pair(this.stateOf(local), this.conditions.idOf(condition));
  }

  /** Another local state, by its id in `locals`, in the same condition. */
  withState(local: number, state: number): number {
    return this.#pair(state, this.#conditionId(local));
  }

  #pair(state: number, condition: number): number {
    return internPair(this.localPairs, state, condition);
  }

  /** The id in `locals` of the state that a local id stands for. */
  stateOf(local: number): number {
    return firstOf(this.localPairs, local);
  }

  conditionOf(local: number): Condition {
    return this.conditions.of(this.#conditionId(local));
  }

  #conditionId(local: number): number {
    return secondOf(this.localPairs, local);
  }

  local(local: number): unknown {
    return this.locals.valueOf(this.stateOf(local));
  }

  /** A local state as the input of a model's function. */
  localInput(local: number): unknown {
    return this.locals.inputOf(this.stateOf(local));
  }

  /** The number of the process that sent an envelope. */
  senderOf(envelope: number): number {
    return firstOf(this.envelopes, envelope);
  }

  /** The message of an envelope with its sender, as a handler gets it. All handlers get the same frozen object. */
  delivered(envelope: number): Delivered<Message> {
    const known = this.#delivered[envelope];
    const copier = currentCopier();
    if (known !== undefined && copier === undefined) return known;
    const from = this.process(this.senderOf(envelope)).id;
    const delivered = Object.freeze({ ...this.messageInput(envelope), from });
    if (copier === undefined) this.#delivered[envelope] = delivered;
    return delivered;
  }

  message(envelope: number): Message {
    // `envelopeOf` interns nothing but messages here.
    return this.messages.valueOf(secondOf(this.envelopes, envelope)) as Message;
  }

  /** A message as the input of a model's function. */
  messageInput(envelope: number): Message {
    return currentCopier()?.copyOf(this.message(envelope)) ?? this.message(envelope);
  }

  /** Whether the canonical key of a local state, a message or an event has all these parts. */
  hasInKey(parts: readonly string[]): boolean {
    return [this.locals, this.messages, this.events].some((one) => one.hasInKey(parts));
  }

  /** See `Figures`. */
  readButUnsent(): readonly string[] {
    const { messages } = this;
    // `envelopeOf` interns nothing but messages here.
    const all = Array.from({ length: messages.size }, (_, id) => messages.valueOf(id) as Message);
    return this.unsentFields.among(all);
  }

  messageForm(envelope: number): MessageForm {
    // `envelopeOf` accepts nothing but plain objects with a kind.
    return this.messages.formOf(secondOf(this.envelopes, envelope)) as MessageForm;
  }

  /**
   * The message batches of some sends, by receiver.
   * @throws ModelError if a send has no receiver or no message.
   */
  batchesOf(place: string, sender: number, sends: readonly Send[]): readonly MessageBatch[] {
    if (sends.length === 0) return NO_BATCHES;
    const byReceiver = new Map<number, number[]>();
    // A broadcast sends one object to many receivers, so the last envelope is reused.
    let message: Message | undefined;
    let envelope = -1;
    for (const send of sends) {
      const to = this.#numbers.get(send.to);
      if (to === undefined)
        throw new ModelError(
          `${place} sends to ${String(send.to)}, which is no process of ${this.name}.`,
        );
      if (envelope < 0 || send.message !== message)
        envelope = this.envelopeOf(place, sender, send.message);
      message = send.message;
      this.sent.add(message.kind, this.process(to).roleName);
      const others = byReceiver.get(to);
      if (others === undefined) byReceiver.set(to, [envelope]);
      else others.push(envelope);
    }
    return [...byReceiver]
      .sort(([a], [b]) => a - b)
      .map(([to, tuple]) => ({
        to,
        envelopes: this.batches.idOf(this.#isOrdered ? tuple : tuple.sort((a, b) => a - b)),
      }));
  }

  /** What a crash of a process does to the inboxes of the others. */
  endOfConnections(from: number): readonly MessageBatch[] {
    if (!this.#hasConnections) return NO_BATCHES;
    const envelopes = this.batches.idOf([-1 - from]);
    return [...this.processes.keys()].flatMap((to) => (to === from ? [] : { to, envelopes }));
  }

  /** @throws ModelError if `message` is not a plain object with a kind and without `from`. */
  envelopeOf(place: string, sender: number, message: Message): number {
    if (
      typeof message !== 'object' ||
      message === null ||
      typeof message.kind !== 'string' ||
      'from' in message
    ) {
      throw new ModelError(
        `${place} sends ${JSON.stringify(message)}; a message is plain data with a kind, and without a field "from".`,
      );
    }
    return internPair(this.envelopes, sender, this.messages.idOf(message));
  }
}
