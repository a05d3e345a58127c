/**
 * The main loop of the covering search, which verifies a protocol under `network: 'any'`. Every sent message stays deliverable, so a state
 * covers all states with fewer messages. The search guesses which messages are irrelevant or equivalent, confirms the guess at the end, and
 * restarts if it was wrong. A node is a process with a local state. A move is a step of one process. Its closure holds the nodes that it
 * reaches from a starting node (anchor) by silent moves, which no other process can notice; the other moves are exits. To *decide* a
 * property is to violate or witness it.
 */

import { FunctionFailed } from '../../../../language/errors.ts';
import type { Configuration } from '../../../../language/spec/configuration.ts';
import { randomNumbers } from '../../../../language/values/random-numbers.ts';
import type { Stoppable } from '../../limits/run-within.ts';
import type { Stop } from '../../result.ts';
import type { CompiledModel, ProtocolParts } from '../compiled-model.ts';
import { type Closure, Closures } from './closures.ts';
import { type CoveringContents, Draft } from './draft.ts';
import { type ConcreteExecution, type ExecutionTarget, executionTo } from './execution.ts';
import { Histories } from './histories.ts';
import { LocalGraph, type LocalMove } from './local-graph.ts';
import { MessageClasses } from './message-classes.ts';
import { NodeSets } from './node-sets.ts';
import { ProductProperties } from './product-properties.ts';
import { type CoveringState, CoveringStore } from './store.ts';
import { SymmetryGroup } from './symmetry-group.ts';

/** These counts affect the speed of a search, but never what it reaches. Tests lower them, so that tiny models take every path. */
export const tuning = {
  /** The number of expansions that look for shallow violations first. Twenty times as many follow if closures fail. */
  shallow: 500,
  /** A search that ends within this many expansions makes no guesses about messages. */
  unguessed: 200,
  /** Random walks collect nodes and messages for a guess, until this many in a row have found nothing new. */
  idleWalks: 10,
  /** The first number of expansions after which a guess is checked. It doubles each time. */
  firstCheck: 1000,
  /** The limits on the length of a silent path, and on the number of nodes in a closure. */
  silentDepth: 16,
  closureSize: 10_000,
};

const MAX_WALKS = 2000;
const WALK_LENGTH = 60;

/** The maximum number of pairs of a node and a message that are analysed for one process, in all and for each state that the search may store. */
const MAX_PAIRS = 2 ** 20;
const PAIRS_PER_STATE = 10;

/** When a search ends early: at a number of states, or once enough properties are decided. */
interface StopCondition {
  readonly maxStates: number;
  readonly isEnough: (properties: readonly number[]) => boolean;
}

/** Explores a protocol in a network that keeps every message; `engine/README.md` explains the reductions. */
export class CoveringSearch implements Stoppable {
  transitions = 0;
  stopped: Stop | undefined;
  /** Whether every state has been expanded, and all guesses are confirmed. */
  isComplete = false;
  /** The real executions that decide properties. They are kept when the search restarts. */
  readonly found = new Map<number, ConcreteExecution>();
  failure: { readonly error: FunctionFailed; readonly execution: ConcreteExecution } | undefined;
  /** For each bound on whole states, the number of moves that it has pruned. */
  prunedCounts: number[] = [];
  store: CoveringStore;
  readonly graph: LocalGraph;
  readonly group: SymmetryGroup;
  readonly histories: Histories;
  readonly sets: NodeSets;
  readonly closures: Closures;
  readonly properties: ProductProperties;
  readonly #parts: ProtocolParts;
  readonly #configuration: Configuration;
  readonly #stopCondition: StopCondition;
  readonly #draft: Draft;
  readonly #initial: readonly CoveringContents[];
  /** The number of discovered nodes and messages from which the current classes were guessed; undefined before the first guess. */
  #analysedCount: number | undefined;
  /** Set if the states so far cannot be trusted, so that the search must restart. */
  #isStale = false;

  constructor(
    compiled: CompiledModel,
    parts: ProtocolParts,
    configuration: Configuration,
    stopCondition: StopCondition,
  ) {
    const { model, spec } = configuration;
    const graph = new LocalGraph(parts, configuration);
    const isMonotonic = model.kind === 'protocol' && model.history?.isMonotonic === true;
    this.#parts = parts;
    this.#configuration = configuration;
    this.#stopCondition = stopCondition;
    this.graph = graph;
    this.histories = new Histories(compiled, parts, isMonotonic);
    this.group = new SymmetryGroup(parts, graph, this.histories);
    this.sets = new NodeSets(graph, parts.components);
    this.#draft = new Draft(spec, graph, this.histories);
    this.closures = new Closures(graph, this.#draft, this.sets, tuning.closureSize);
    this.properties = new ProductProperties(configuration, parts, this);
    this.store = new CoveringStore(this.group);
    this.#initial = compiled.initial.map((state) => this.#contentsOf(state));
  }

  /** A search that the limit has stopped counts the covered states too, as the limit does. */
  get states(): number {
    return this.stopped === 'states' ? this.#stopCondition.maxStates : this.store.uncovered;
  }

  get depth(): number {
    return this.store.depth;
  }

  get frontier(): number {
    return this.store.queued;
  }

  stop(reason: Stop): void {
    this.stopped = reason;
  }

  get #isOver(): boolean {
    return (
      this.stopped !== undefined ||
      this.failure !== undefined ||
      this.#stopCondition.isEnough([...this.found.keys()])
    );
  }

  /** Runs the search, and yields regularly. */
  *run(): Generator<void, void, void> {
    yield* this.#searchShallow(tuning.shallow);
    this.closures.maxDepth = tuning.silentDepth;
    while (!this.#isOver && !this.isComplete) {
      this.#restart();
      const isExhausted = yield* this.#expandAll();
      if (this.#isOver) return;
      if (isExhausted && this.#analysedCount !== undefined) yield* this.#analyse();
      this.isComplete = isExhausted && !this.#isStale && this.stopped === undefined;
      if (!this.isComplete) yield* this.#guess();
    }
  }

  /** A real execution that leads to a target in a stored state; undefined if a guess is wrong. */
  executionTo(target: ExecutionTarget): ConcreteExecution | undefined {
    const { graph, group, histories } = this;
    const [parts, initial] = [this.#parts, this.#initial];
    const [{ classes }, { maxDepth }] = [this.#draft, this.closures];
    return executionTo(target, { parts, graph, group, histories, classes, initial, maxDepth });
  }

  #restart(): void {
    this.store = new CoveringStore(this.group);
    this.transitions = 0;
    this.prunedCounts = this.#configuration.bounds.map(() => 0);
    this.#isStale = false;
    for (const [index, contents] of this.#initial.entries()) {
      for (const message of contents.messages) this.closures.discoveries.messages.add(message);
      this.#boundOn(contents);
      this.#draft.load(contents);
      this.#draft.saturate(0, -1);
      this.store.add(this.#draft, index);
    }
  }

  /** Searches breadth-first without closures and guesses. Both get lost among endlessly many local states, which buggy protocols often have. */
  *#searchShallow(expansions: number): Generator<void, void, void> {
    this.#restart();
    const limit = Math.min(expansions, this.#stopCondition.maxStates);
    for (let expanded = 0; expanded < limit && !this.#isOver; expanded++) {
      const state = this.store.pop();
      if (state === undefined) return;
      this.#expand(state);
      yield;
    }
  }

  /** Returns whether the queue is empty. Otherwise the search is over or stale, or needs its first guess. */
  *#expandAll(): Generator<void, boolean, void> {
    let nextCheck = tuning.firstCheck;
    for (let expanded = 1; !this.#isOver && !this.#isStale; expanded++) {
      const state = this.store.pop();
      if (state === undefined) return true;
      this.#expand(state);
      if (this.store.stored > this.#stopCondition.maxStates) this.stop('states');
      if (this.#analysedCount === undefined && expanded >= tuning.unguessed) return false;
      if (this.#analysedCount !== undefined && expanded >= nextCheck) {
        nextCheck *= 2;
        yield* this.#analyse();
      }
      yield;
    }
    return false;
  }

  #expand(state: CoveringState): void {
    const closures = this.#closuresOf(state);
    state.sets = closures.map(({ set }) => set);
    for (const { property, nodes, failure } of this.properties.decidedBy(state.sets, state.history))
      this.#decide(failure ?? property, { state, nodes });
    for (const { decisive } of closures) for (const move of decisive) this.#checkMove(state, move);
    for (const move of this.#exitsOf(state, closures))
      try {
        this.#take(state, move);
      } catch (error) {
        if (!(error instanceof FunctionFailed)) throw error;
        this.#decide(error, { state, enable: move });
      }
  }

  #closuresOf(state: CoveringState): readonly Closure[] {
    this.#draft.load(state);
    const { maxDepth } = this.closures;
    const closures = state.anchors.map((_, process) => this.closures.of(process));
    if (this.closures.maxDepth !== maxDepth) this.#isStale = true;
    return closures;
  }

  #exitsOf(state: CoveringState, closures: readonly Closure[]): readonly LocalMove[] {
    const all: LocalMove[] = [];
    for (const { exits } of closures)
      for (const move of exits) if (this.#isWithinBudget(state, move)) all.push(move);
    return all;
  }

  #isWithinBudget(
    { crashes, restarts }: CoveringContents,
    { effect: { fault } }: LocalMove,
  ): boolean {
    const { budget } = this.#configuration.environment;
    return fault === undefined || (fault === 'crash' ? crashes : restarts) < budget[fault];
  }

  #checkMove(state: CoveringState, move: LocalMove): void {
    if (!this.#isWithinBudget(state, move)) return;
    if (move.failure) this.#decide(move.failure, { state, enable: move });
    for (const property of move.decides) {
      if (this.found.has(property)) continue;
      try {
        this.#draft.take(state, move);
        if (this.#boundOn(this.#draft) < 0) this.#decide(property, { state, take: move });
      } catch (error) {
        if (!(error instanceof FunctionFailed)) throw error;
        this.#decide(error, { state, enable: move });
      }
    }
  }

  #take(parent: CoveringState, move: LocalMove): void {
    const draft = this.#draft;
    const oldCount = draft.take(parent, move);
    const bound = this.#boundOn(draft);
    if (bound >= 0) {
      this.prunedCounts[bound]!++;
      return;
    }
    this.transitions++;
    draft.saturate(oldCount, this.graph.processOf(move.to));
    this.store.add(draft, { parent, move });
  }

  #boundOn(contents: CoveringContents): number {
    const bound = this.properties.boundOn(contents);
    if (this.closures.maxDepth > 0 && this.properties.boundsReadLocals) {
      this.closures.maxDepth = 0;
      this.#isStale = true;
    }
    return bound;
  }

  /** Records a finding if a real execution leads to it. */
  #decide(finding: number | FunctionFailed, target: ExecutionTarget): void {
    if (this.#isStale) return;
    const execution = this.executionTo(target);
    if (execution === undefined) this.#rejectGuess();
    else if (finding instanceof FunctionFailed) this.failure ??= { error: finding, execution };
    else {
      this.found.set(finding, execution);
      this.properties.drop(finding);
    }
  }

  /** Only a guess that the latest nodes or messages refute can lead to a state that has no real execution. */
  #rejectGuess(): void {
    if (this.#analysedCount === undefined || this.#analysedCount === this.#discoveryCount)
      throw new Error('no execution leads to a state of the covering search');
    this.#isStale = true;
  }

  get #discoveryCount(): number {
    const { nodes, messages, active } = this.closures.discoveries;
    return nodes.size + messages.size + active.size;
  }

  /** Prepares another attempt, after one that was too long or cannot be trusted. */
  *#guess(): Generator<void, void, void> {
    const isFirst = this.#analysedCount === undefined;
    if (isFirst && this.closures.maxDepth === 0) yield* this.#searchShallow(20 * tuning.shallow);
    if (this.#isOver) return;
    // A wrong guess shows that the model is large, so more walks pay.
    yield* this.#walkRandomly(tuning.idleWalks * (isFirst ? 1 : 10));
    yield* this.#analyse();
  }

  /** Renews the guess if anything new has been seen. The states are stale if it contradicts the earlier one. */
  *#analyse(): Generator<void, void, void> {
    if (this.#analysedCount === this.#discoveryCount || this.stopped !== undefined) return;
    const maxPairs = Math.min(MAX_PAIRS, PAIRS_PER_STATE * this.#stopCondition.maxStates);
    const { graph, group, closures } = this;
    const analysis = MessageClasses.analyse(graph, group, closures.discoveries, maxPairs);
    let step = analysis.next();
    for (; !step.done; step = analysis.next()) {
      yield;
      if (this.stopped !== undefined) return;
    }
    if (!step.value.confirms(this.#draft.classes)) this.#isStale = true;
    this.#draft.classes = step.value;
    this.#analysedCount = this.#discoveryCount;
  }

  /** Takes random walks, so that the next guess knows late nodes and messages too. They decide nothing. */
  *#walkRandomly(maxIdle: number): Generator<void, void, void> {
    const random = randomNumbers(1);
    for (let walks = 0, idle = 0, lastCount = 0; idle < maxIdle && walks < MAX_WALKS; walks++) {
      this.#restart();
      // Each walk has its own chance of taking an action, such as a timeout, while it could receive or only send.
      const deliveryBias = random(8);
      for (let steps = 0; steps < WALK_LENGTH && this.#step(random, deliveryBias); steps++);
      if (this.#discoveryCount > 1.01 * lastCount) [idle, lastCount] = [0, this.#discoveryCount];
      else idle++;
      yield;
      if (this.stopped !== undefined) return;
    }
  }

  /** Takes a random exit from the next state. Returns false if there is none. */
  #step(random: (limit: number) => number, deliveryBias: number): boolean {
    const state = this.store.pop();
    const exits = state ? this.#exitsOf(state, this.#closuresOf(state)) : [];
    if (state === undefined || exits.length === 0) return false;
    const withoutActions = exits.filter(({ message, from, to }) => message >= 0 || from === to);
    const candidates =
      withoutActions.length > 0 && random(8) < deliveryBias ? withoutActions : exits;
    try {
      this.#take(state, candidates[random(candidates.length)]!);
    } catch (error) {
      if (!(error instanceof FunctionFailed)) throw error;
    }
    return true;
  }

  #contentsOf(state: Int32Array): CoveringContents {
    const { processStates, values } = this.#parts;
    const { graph } = this;
    return {
      anchors: processStates.map((states, index) =>
        graph.node(index, states.localOf(state[index]!)),
      ),
      history: this.histories.idIn(state),
      messages: processStates.flatMap((states, index) =>
        values.inboxes
          .envelopesOf(states.inboxOf(state[index]!))
          .map((envelope) => graph.message(index, envelope)),
      ),
      crashes: 0,
      restarts: 0,
    };
  }
}
