/** The semantics of the random models on plain integers, and their state graphs. Nothing here uses the checker. */

import { type Cause, codeOf, type Effect, type Model, type Rule } from './random-model.ts';

interface Node {
  readonly phase: number;
  readonly term: number;
  readonly old: number;
  /** The ticks until its timer is due; -1 while it is down. */
  readonly ticks: number;
}

interface State {
  readonly nodes: readonly Node[];
  readonly tokens: readonly ({ readonly to: number; readonly term: number } | undefined)[];
  readonly crashes: number;
  readonly restarts: number;
}

/** A choice of the scheduler, among whose targets chance picks. Its fairness class consists of its cause and its node or token. */
interface Move<Target> {
  readonly cause: string;
  readonly subject: number;
  readonly targets: readonly Target[];
}

/** It `isSure` if every real state that its source stands for has it. */
export type Edge = Move<number> & { readonly isSure: boolean };

/** For each state, the code of its phases and its edges. State 0 is the initial one, and the target -1 is beyond the spread. */
export type Graph = readonly { readonly code: number; readonly edges: readonly Edge[] }[];

/** A gap of this width stands for all wider ones. No guard looks that far, and no step narrows a gap by more than 2. */
const CAP = 5;

function keyOf({ nodes, tokens, crashes, restarts }: State): string {
  const fields = [crashes, restarts];
  for (const { phase, term, old, ticks } of nodes) fields.push(phase, term, old, ticks + 1);
  for (const token of tokens) fields.push(token ? token.to + 1 : 0, token?.term ?? 0);
  return String.fromCharCode(...fields);
}

const isUp = ({ ticks }: Node): boolean => ticks >= 0;

function applies({ guard }: Rule, registers: readonly number[]): boolean {
  if (guard === undefined) return true;
  const difference = registers[guard.left]! + guard.plus - registers[guard.right]!;
  return { '<': difference < 0, '>=': difference >= 0, '===': difference === 0 }[guard.test];
}

function handle(model: Model, state: State, cause: Cause, subject: number): readonly Move<State>[] {
  const token = cause === 'deliver' ? state.tokens[subject] : undefined;
  const index = token?.to ?? subject;
  const node = state.nodes[index]!;
  const before = [node.term, node.old, token?.term ?? node.term];
  const rule = model.nodes[index]![cause][node.phase]!.find((one) => applies(one, before));
  if (rule === undefined) return [];
  const outcomesOf = ({ phase, raise, save, send, maxTicks }: Effect): readonly State[] => {
    const term = Math.max(node.term, before[raise.from]! + raise.plus);
    const after = before.with(0, term);
    const sent = send && { to: send.to, term: after[send.term]! };
    const tokens = token || sent ? state.tokens.with(subject, sent) : state.tokens;
    return (maxTicks === 0 ? [node.ticks] : [1, 2].slice(0, maxTicks)).map((ticks) => ({
      ...state,
      tokens,
      nodes: state.nodes.with(index, { phase, term, old: after[save]!, ticks }),
    }));
  };
  const draws = rule.effects.map(outcomesOf);
  return (rule.isDrawn ? [draws.flat()] : draws).map((targets) => ({ cause, subject, targets }));
}

const certain = (cause: string, target: State): Move<State> => ({
  cause,
  subject: 0,
  targets: [target],
});

function movesOfNode(model: Model, state: State, index: number): readonly Move<State>[] {
  const { nodes, crashes, restarts } = state;
  const node = nodes[index]!;
  const withTicks = (ticks: number) => ({ ...state, nodes: nodes.with(index, { ...node, ticks }) });
  if (!isUp(node))
    return restarts < model.faults.restart
      ? [certain('restart', { ...withTicks(1), restarts: restarts + 1 })]
      : [];
  return [
    ...handle(model, state, 'work', index),
    ...(node.ticks === 0 ? handle(model, state, 'timer alarm', index) : []),
    ...(crashes < model.faults.crash
      ? [certain('crash', { ...withTicks(-1), crashes: crashes + 1 })]
      : []),
  ];
}

function movesOf(model: Model, state: State): readonly Move<State>[] {
  const { nodes, tokens } = state;
  const moves = nodes.flatMap((_, index) => movesOfNode(model, state, index));
  for (const [index, token] of tokens.entries()) {
    if (token === undefined) continue;
    if (isUp(nodes[token.to]!)) moves.push(...handle(model, state, 'deliver', index));
    else moves.push(certain('discard', { ...state, tokens: tokens.with(index, undefined) }));
  }
  const isUrgent = moves.some(({ cause }) => cause === 'deliver' || cause === 'timer alarm');
  if (!(model.synchronous && isUrgent) && nodes.some(({ ticks }) => ticks > 0))
    moves.push(
      certain('tick', {
        ...state,
        nodes: nodes.map((node) => (node.ticks > 0 ? { ...node, ticks: node.ticks - 1 } : node)),
        tokens: model.synchronous ? tokens.map(() => undefined) : tokens,
      }),
    );
  const key = keyOf(state);
  // An outcome that changes nothing is no step, so it neither satisfies fairness nor leaves a loop.
  return moves
    .map((move) => ({ ...move, targets: move.targets.filter((target) => keyOf(target) !== key) }))
    .filter(({ targets }) => targets.length > 0);
}

function termsOf({ nodes, tokens }: State): readonly number[] {
  const terms = new Set<number>();
  for (const { term, old } of nodes) terms.add(term).add(old);
  for (const token of tokens) if (token) terms.add(token.term);
  return [...terms].sort((a, b) => a - b);
}

const gapsOf = (state: State): readonly number[] =>
  termsOf(state).map((term, index, all) => term - (all[index - 1] ?? term));

const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0);

function withGaps(state: State, gaps: readonly number[]): State {
  const terms = termsOf(state);
  const images = gaps.map((_, index) => sum(gaps.slice(0, index + 1)));
  const image = (term: number) => images[terms.indexOf(term)]!;
  return {
    ...state,
    nodes: state.nodes.map((node) => ({ ...node, term: image(node.term), old: image(node.old) })),
    tokens: state.tokens.map((token) => token && { ...token, term: image(token.term) }),
  };
}

/** Enough of the real states that a state with capped gaps stands for to show all their moves. */
const realStatesOf = (state: State): readonly State[] =>
  gapsOf(state)
    .map((gap) => (gap < CAP ? [gap] : [CAP, CAP + 1, CAP + 2]))
    .reduce<number[][]>(
      (all, widths) => all.flatMap((gaps) => widths.map((gap) => [...gaps, gap])),
      [[]],
    )
    .map((gaps) => withGaps(state, gaps));

/** The graph of the states within a spread, with their gaps capped; undefined if it has more than `maxStates`. */
export function graphOf(model: Model, spread: number, maxStates: number): Graph | undefined {
  const states: State[] = [];
  const ids = new Map<string, number>();
  const idOf = (real: State): number => {
    const known = ids.get(keyOf(real));
    if (known !== undefined) return known;
    const gaps = gapsOf(real).map((gap) => Math.min(gap, CAP));
    if (sum(gaps) > spread) return -1;
    const state = withGaps(real, gaps);
    const key = keyOf(state);
    if (!ids.has(key)) ids.set(key, states.push(state) - 1);
    return ids.get(key)!;
  };
  const nodes = model.nodes.map(() => ({ phase: 0, term: 0, old: 0, ticks: 1 }));
  idOf({ nodes, tokens: [{ to: 1, term: 0 }, undefined], crashes: 0, restarts: 0 });
  const graph: Graph[number][] = [];
  for (const state of states) {
    if (states.length > maxStates) return undefined;
    const versions = realStatesOf(state).map((real) =>
      movesOf(model, real).map((move) => ({ ...move, targets: move.targets.map(idOf) })),
    );
    const edges = versions[0]!.flatMap((first, index) => {
      const moves = versions.map((version) => version[index]!);
      const isSure = moves.every(({ targets }) => targets.join() === first.targets.join());
      return (isSure ? [first] : moves).map((move) => ({ ...move, isSure }));
    });
    graph.push({ code: codeOf(state.nodes.map(({ phase }) => phase)), edges });
  }
  return graph;
}
