/**
 * Builds the states of the search for `network: 'any'`. Such a covering state holds every message sent so far, and so stands for all states
 * with fewer. For each process it has an anchor: a local state (node) from which the process may also take silent moves, which nobody else
 * can notice. A message is dead if its receiver can never react to it again.
 */

import { ModelError } from '../../../../language/errors.ts';
import { ensureLength, growingInts } from '../memo/growing-ints.ts';
import type { Histories } from './histories.ts';
import type { LocalGraph, LocalMove, MoveEffect } from './local-graph.ts';
import { DEAD, MessageClasses } from './message-classes.ts';

/** More messages than this in one state mean that processes reply to each other forever without changing their states. */
const MAX_MESSAGES = 20_000;

/** The contents of a covering state. */
export interface CoveringContents {
  /** One node for each process. The state stands for all nodes that these reach by silent moves. */
  readonly anchors: readonly number[];
  readonly history: number;
  /** The representatives of all messages that have been sent and to which their receivers can still react. */
  readonly messages: readonly number[];
  readonly crashes: number;
  readonly restarts: number;
}

/** The covering state that is being built or expanded. It is reused, so that testing for a message is one array access. */
export class Draft implements CoveringContents {
  anchors: readonly number[] = [];
  history = 0;
  messages: number[] = [];
  crashes = 0;
  restarts = 0;
  classes = new MessageClasses();
  readonly #model: string;
  readonly #graph: LocalGraph;
  readonly #histories: Histories;
  /** A message is in the draft if its entry equals `#stamp`. */
  readonly #stamps = growingInts(1 << 10);
  #stamp = 0;

  constructor(model: string, graph: LocalGraph, histories: Histories) {
    this.#model = model;
    this.#graph = graph;
    this.#histories = histories;
  }

  /** Becomes a state, optionally with other anchors. Its messages are classified again, at those anchors. */
  load(state: CoveringContents, anchors = state.anchors): void {
    this.history = state.history;
    this.crashes = state.crashes;
    this.restarts = state.restarts;
    this.replace(anchors, state.messages);
  }

  replace(anchors: readonly number[], messages: readonly number[]): void {
    this.anchors = anchors;
    this.messages = [];
    this.#stamp++;
    for (const message of messages) this.#add(message);
  }

  /**
   * Becomes the state after a move, without the replies that `saturate` adds.
   * @returns the number of messages that were there before the move
   * @throws FunctionFailed if recording its event throws
   */
  take(state: CoveringContents, { to, effect }: LocalMove): number {
    this.load(state, state.anchors.with(this.#graph.processOf(to), to));
    const oldCount = this.messages.length;
    this.history = this.#histories.after(this.history, effect.event);
    if (effect.fault === 'crash') this.crashes++;
    if (effect.fault === 'restart') this.restarts++;
    for (const message of effect.sends) this.#add(message);
    return oldCount;
  }

  /**
   * Takes every move of the anchors that only sends, since more messages cover fewer.
   * @param oldCount the number of messages that the anchors have already been offered
   * @param mover the only process whose anchor is new; -1 if all are
   */
  saturate(oldCount: number, mover: number): void {
    const graph = this.#graph;
    const { anchors, messages } = this;
    for (const anchor of mover < 0 ? anchors : [anchors[mover]!])
      this.#addSentByLoops(graph.spontaneousMoves(anchor));
    for (let index = 0; index < messages.length; index++) {
      const receiver = graph.receiverOf(messages[index]!);
      if (index >= oldCount || receiver === mover)
        this.#addSentByLoops(graph.deliveries(anchors[receiver]!, messages[index]!));
      if (index > MAX_MESSAGES)
        throw new ModelError(
          `${this.#model}: the processes send endlessly many different messages without changing their local states, so a search with network=any cannot end. Limit the contents of the messages, or use another network with messagesInFlight.`,
        );
    }
  }

  has(message: number): boolean {
    return this.#stamps.data[message] === this.#stamp;
  }

  /** Whether an effect changes nothing, in this state or in any later one. */
  isSilent({ sends, event, fault }: MoveEffect): boolean {
    if (fault !== undefined) return false;
    for (const message of sends) {
      const representative = this.#representativeOf(message);
      if (representative !== DEAD && !this.has(representative)) return false;
    }
    return this.#histories.absorbs(this.history, event);
  }

  #addSentByLoops(moves: readonly LocalMove[]): void {
    for (const { from, to, effect } of moves)
      if (from === to && effect.fault === undefined)
        for (const message of effect.sends) this.#add(message);
  }

  #representativeOf(message: number): number {
    return this.classes.of(this.anchors[this.#graph.receiverOf(message)]!, message);
  }

  #add(message: number): void {
    const representative = this.#representativeOf(message);
    if (representative === DEAD || this.has(representative)) return;
    ensureLength(this.#stamps, representative + 1);
    this.#stamps.data[representative] = this.#stamp;
    this.messages.push(representative);
  }
}
