/** Random counters with one function that throws, and a naive search that says whether that counts. It imports nothing from the checker. */

import { type RandomSource, times } from '../random-source.ts';

const SITES = ['note', 'record', 'eachStep', 'stepInvariant', 'invariant'] as const;
const WITNESSES = ['someStep', 'some'] as const;

export interface Plan {
  readonly nodes: number;
  /** For each action and count, the next count and whether a message is sent. A count without an entry is final. */
  readonly moves: readonly (readonly { readonly to: number; readonly sends: boolean }[])[];
  /** `steps` bounds the history, which counts them. */
  readonly bound: 'atMost' | 'sum' | 'steps' | 'inFlight' | 'none';
  readonly limit: number;
  /** The function that throws when a node gets the count `trap`. */
  readonly site: (typeof SITES | typeof WITNESSES)[number];
  readonly trap: number;
  /** The count that a witness looks for. */
  readonly goal: number;
}

export function drawPlan({ below, oneIn, pick }: RandomSource): Plan {
  const trap = 2 + below(3);
  const bound = pick('atMost', 'sum', 'steps', 'inFlight', 'none');
  const move = (from: number) => ({ to: from + (oneIn(4) ? 2 : 1), sends: !oneIn(3) });
  return {
    nodes: pick(1, 2, 2),
    moves: times(2, () => times(4, move)),
    bound,
    limit: bound === 'inFlight' ? below(2) : trap - pick(0, 1, 1, 1),
    site: bound === 'none' ? pick(...WITNESSES) : pick(...SITES, 'note', 'record', 'someStep'),
    trap,
    goal: oneIn(5) ? trap + 1 : 1 + below(trap - 1),
  };
}

interface State {
  readonly counts: readonly number[];
  readonly steps: number;
  readonly inFlight: number;
}

/** Whether the exception counts. It may or may not if one execution reaches the witness first, and another the exception. */
export function exceptionCounts(plan: Plan): boolean | 'either' {
  const isWitness = WITNESSES.some((site) => site === plan.site);
  const seen = new Set<string>();
  let [throws, isReached] = [false, false];
  const visit = (state: State): void => {
    if (seen.has(JSON.stringify(state))) return;
    seen.add(JSON.stringify(state));
    if (state.inFlight > 0) visit({ ...state, inFlight: state.inFlight - 1 });
    for (const { to, target } of stepsFrom(plan, state))
      if (to === plan.trap) throws = true;
      else if (isWitness && to === plan.goal) isReached = true;
      else visit(target);
  };
  visit({ counts: times(plan.nodes, () => 0), steps: 0, inFlight: 0 });
  return throws && isReached ? 'either' : throws;
}

/** The steps of nodes that no bound prunes. */
function stepsFrom(plan: Plan, { counts, steps, inFlight }: State) {
  const all = counts.flatMap((count, node) =>
    plan.moves
      .flatMap((moves) => moves[count] ?? [])
      .map(({ to, sends }) => {
        const isUnrecorded = to === plan.trap && ['note', 'record'].includes(plan.site);
        const target = {
          counts: counts.with(node, to),
          steps: isUnrecorded ? steps : steps + 1,
          inFlight: inFlight + Number(sends),
        };
        return { to, target };
      }),
  );
  return all.filter(({ target }) => sizeOf(plan, target) <= plan.limit);
}

const sizeOf = ({ bound }: Plan, { counts, steps, inFlight }: State): number =>
  ({
    atMost: Math.max(...counts),
    sum: counts.reduce((sum, count) => sum + count),
    steps,
    inFlight,
    none: 0,
  })[bound];
