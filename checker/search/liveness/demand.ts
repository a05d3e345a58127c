/**
 * A liveness obligation: what a property such as `leadsTo` requires of the executions of a state graph, for one process or for the whole
 * system. It is a temporal operator over predicates on state numbers.
 */
export interface Demand {
  readonly operator: Operator;
  /** The predicate that must become true. */
  readonly isMet: (state: number) => boolean;
  /** For `leads-to`, the predicate after which `isMet` must become true. */
  readonly isRaised: (state: number) => boolean;
  /** For `leads-to`, whether any state triggers the obligation. If none does, it holds vacuously. */
  readonly isEverRaised: boolean;
}

/** `isMet` must hold in some state; in infinitely many; from some state on forever; or after each state that triggers it. */
export type Operator = 'eventually' | 'always-eventually' | 'eventually-always' | 'leads-to';

/**
 * Whether an obligation may be pending in a state, regardless of the path to it. Only the transitions of such states matter to `decide`.
 */
export const mayBeOpen = (
  { operator, isMet, isEverRaised }: Omit<Demand, 'isTriggered'>,
  state: number,
): boolean =>
  operator === 'always-eventually' ||
  operator === 'eventually-always' ||
  !isEverRaised ||
  !isMet(state);
