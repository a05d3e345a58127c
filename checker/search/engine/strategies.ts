/** The indices of the states that have been found but not expanded. A plain array serves as a stack. */
export interface OpenStates {
  push(state: number): void;
  /** Removes and returns the state to expand next. */
  pop(): number | undefined;
  readonly length: number;
}

interface Strategy {
  /** Its name in reports. */
  readonly title: string;
  /** Creates the frontier, for a strategy that expands states one at a time. */
  readonly open?: () => OpenStates;
}

/**
 * The strategies, keyed by their command-line names. Breadth-first search gives shortest counterexamples. Depth-first search finds deep
 * violations early, but with long traces. Random walks are seeded and never finish.
 */
export const STRATEGIES = {
  bfs: { title: 'breadth-first' },
  dfs: { title: 'depth-first', open: () => [] },
  random: { title: 'random walks' },
} satisfies Readonly<Record<string, Strategy>>;

export type StrategyName = keyof typeof STRATEGIES;

export const strategyNamed = (name: StrategyName): Strategy => STRATEGIES[name];
