/**
 * A liveness obligation: what a property such as `leadsTo` requires of the executions of a state graph, for one process or for the whole
 * system. It is a temporal operator over predicates on state numbers.
 */
export interface Obligation {
  readonly operator: Operator;
  /** The predicate that must become true. */
  readonly isMet: (state: number) => boolean;
  /** For `leads-to`, the predicate after which `isMet` must become true. */
  readonly isTriggered: (state: number) => boolean;
  /** For `leads-to`, whether any state triggers the obligation. If none does, it holds vacuously. */
  readonly isEverTriggered: boolean;
}

/** `isMet` must hold in some state; in infinitely many; from some state on forever; or after each state that triggers it. */
export type Operator = 'eventually' | 'always-eventually' | 'eventually-always' | 'leads-to';

/**
 * Whether an obligation may be pending in a state, regardless of the path to it. Only the transitions of such states matter to `decide`.
 */
export const mayBePending = (
  { operator, isMet, isEverTriggered }: Omit<Obligation, 'isTriggered'>,
  state: number,
): boolean =>
  operator === 'always-eventually' ||
  operator === 'eventually-always' ||
  !isEverTriggered ||
  !isMet(state);
