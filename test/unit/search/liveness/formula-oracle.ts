import type { Edge } from './brute-force.ts';

/** A formula as it is written, with tables in place of functions. */
export type Told =
  /** True in some states of a small graph, given as bits. */
  | { readonly word: 'state'; readonly states: number }
  /** Of steps, by the sum of the numbers before and after, given as bits. */
  | { readonly word: 'everyStep' | 'someStep'; readonly sums: number }
  | { readonly word: 'always' | 'eventually' | 'not'; readonly part: Told }
  | { readonly word: 'and' | 'or' | 'implies'; readonly parts: readonly [Told, Told] };

export interface FormulaProblem {
  readonly size: number;
  readonly roots: readonly number[];
  readonly edges: readonly Edge[];
  readonly strong: readonly boolean[];
  readonly told: Told;
}

/** What a state, or a step, says of a predicate. */
type Says = (predicate: Told) => boolean;
/** The truth of each temporal part, in the order of `temporalIn`, from a state of a run on. */
type Truths = readonly boolean[];

export const isTrueIn = (told: Told, state: number): boolean =>
  told.word === 'state' && ((told.states >> state) & 1) === 1;
export const isTrueOf = (told: Told, from: number, to: number): boolean =>
  'sums' in told && ((told.sums >> (from + to)) & 1) === 1;

const partsOf = (told: Told): readonly Told[] =>
  'part' in told ? [told.part] : 'parts' in told ? told.parts : [];

/** All parts of a formula, each after its own parts. */
export const allPartsOf = (told: Told): readonly Told[] => [
  ...partsOf(told).flatMap(allPartsOf),
  told,
];

const temporalIn = (told: Told): readonly Told[] =>
  allPartsOf(told).filter(({ word }) =>
    ['always', 'eventually', 'everyStep', 'someStep'].includes(word),
  );

/** Whether a part is true in a state, where the truth of temporal parts is known. */
function isTrue(told: Told, state: Says, truthOf: (temporal: Told) => boolean): boolean {
  const is = (part: Told): boolean => isTrue(part, state, truthOf);
  switch (told.word) {
    case 'state':
      return state(told);
    case 'not':
      return !is(told.part);
    case 'and':
      return told.parts.every(is);
    case 'or':
      return told.parts.some(is);
    case 'implies':
      return !is(told.parts[0]) || is(told.parts[1]);
    default:
      return truthOf(told);
  }
}

/** The truth of the temporal parts in a run that visits these states, and takes these steps, again and again. */
function truthsForEver(temporal: readonly Told[], states: readonly Says[], steps: readonly Says[]) {
  const known = new Map<Told, boolean>();
  const is = (part: Told, state: Says) => isTrue(part, state, (one) => known.get(one) === true);
  for (const one of temporal) {
    if (one.word === 'everyStep')
      known.set(
        one,
        steps.every((step) => step(one)),
      );
    if (one.word === 'someStep')
      known.set(
        one,
        steps.some((step) => step(one)),
      );
    if (one.word === 'always')
      known.set(
        one,
        states.every((state) => is(one.part, state)),
      );
    if (one.word === 'eventually')
      known.set(
        one,
        states.some((state) => is(one.part, state)),
      );
  }
  return temporal.map((one) => known.get(one) === true);
}

/** The truth of the temporal parts in a state, from that after a step. */
function truthsBefore(temporal: readonly Told[], state: Says, step: Says, after: Truths): Truths {
  const known = new Map<Told, boolean>();
  const is = (part: Told) => isTrue(part, state, (one) => known.get(one) === true);
  for (const [index, one] of temporal.entries()) {
    const later = after[index] === true;
    if (one.word === 'everyStep') known.set(one, step(one) && later);
    if (one.word === 'someStep') known.set(one, step(one) || later);
    if (one.word === 'always') known.set(one, is(one.part) && later);
    if (one.word === 'eventually') known.set(one, is(one.part) || later);
  }
  return temporal.map((one) => known.get(one) === true);
}

const subsets = <Item>(items: readonly Item[]): readonly (readonly Item[])[] =>
  Array.from({ length: 2 ** items.length }, (_, bits) => items.filter((_, at) => (bits >> at) & 1));

/**
 * Decides a formula by trying every set of states and transitions that a run may repeat for ever. In such a run the truth of a temporal
 * part depends on these sets only. From there it is followed back to the initial states.
 */
export function judgeFormula(problem: FormulaProblem): 'holds' | 'violated' | 'undecided' {
  const temporal = temporalIn(problem.told);
  const inner = problem.edges.filter(({ to }) => to !== null);
  const endless = [
    ...subsets(inner).filter((taken) => taken.length > 0 && isCycle(taken)),
    ...Array.from({ length: problem.size }, (_, state) => state).filter(
      (state) => !problem.edges.some(({ from, to }) => from === state && to === null),
    ),
  ];
  const ends = endless.flatMap((taken) => {
    const edges = typeof taken === 'number' ? [] : taken;
    const states =
      typeof taken === 'number' ? [taken] : [...new Set(taken.map(({ from }) => from))];
    if (!isFair(problem, states, edges)) return [];
    const truths = truthsForEver(temporal, states.map(stateOf), edges.map(stepOf));
    return states.map((state) => ({ state, truths }));
  });
  if (canBeFalse(problem, temporal, ends)) return 'violated';
  const cut = problem.edges.filter(({ to }) => to === null).map(({ from }) => from);
  if (cut.length === 0) return 'holds';
  const beyond = anyTruths(problem.told, temporal);
  const open = [...new Set(cut)].flatMap((state) =>
    beyond.flatMap(({ truths, steps }) =>
      steps.map((step) => ({
        state,
        truths: truthsBefore(temporal, stateOf(state), step, truths),
      })),
    ),
  );
  return canBeFalse(problem, temporal, open) ? 'undecided' : 'holds';
}

const stateOf =
  (state: number): Says =>
  (told) =>
    isTrueIn(told, state);
const stepOf =
  ({ from, to }: Edge): Says =>
  (told) =>
    isTrueOf(told, from, to ?? 0);

/** Whether some transitions can be taken in turn for ever, so that each is taken again and again. */
function isCycle(taken: readonly Edge[]): boolean {
  const states = new Set(taken.flatMap(({ from, to }) => [from, to]));
  return [...states].every((state) => {
    const seen = new Set([state]);
    for (const one of seen) for (const { from, to } of taken) if (from === one) seen.add(to);
    return seen.size === states.size;
  });
}

const isFair = (
  { edges, strong }: FormulaProblem,
  states: readonly number[],
  taken: readonly Edge[],
): boolean =>
  strong.every((isStrong, fairClass) => {
    const enables = (state: number) =>
      edges.some(({ from, classes }) => from === state && classes.includes(fairClass));
    if (taken.some(({ classes }) => classes.includes(fairClass))) return true;
    return isStrong ? !states.some(enables) : !states.every(enables);
  });

/** Whether the formula can be false from an initial state on, if runs end in one of these ways. */
function canBeFalse(
  { roots, edges, told }: FormulaProblem,
  temporal: readonly Told[],
  ends: readonly { readonly state: number; readonly truths: Truths }[],
): boolean {
  const seen = new Map(ends.map((end) => [`${end.state} ${end.truths.join()}`, end]));
  for (const { state, truths } of seen.values())
    for (const edge of edges) {
      if (edge.to !== state) continue;
      const before = truthsBefore(temporal, stateOf(edge.from), stepOf(edge), truths);
      const end = { state: edge.from, truths: before };
      if (!seen.has(`${end.state} ${before.join()}`))
        seen.set(`${end.state} ${before.join()}`, end);
    }
  return [...seen.values()].some(
    ({ state, truths }) =>
      roots.includes(state) &&
      !isTrue(told, stateOf(state), (one) => truths[temporal.indexOf(one)] === true),
  );
}

/** All truths of the temporal parts in any state of any model, and the steps that there can be. */
function anyTruths(told: Told, temporal: readonly Told[]) {
  const all = allPartsOf(told);
  const choices = (predicates: readonly Told[]): readonly Says[] =>
    subsets(predicates).map((some) => (one) => some.includes(one));
  const states = choices(all.filter(({ word }) => word === 'state'));
  const steps = choices(all.filter((one) => 'sums' in one));
  const endless = subsets(states).flatMap((some) =>
    subsets(steps)
      // Without steps a run stays in one state.
      .filter((taken) => some.length > 0 && (taken.length > 0 || some.length === 1))
      .map((taken) => truthsForEver(temporal, some, taken)),
  );
  const found = new Map<string, Truths>(endless.map((truths) => [truths.join(), truths]));
  const moves = states.flatMap((state) => steps.map((step) => ({ state, step })));
  for (const truths of found.values())
    for (const { state, step } of moves) {
      const before = truthsBefore(temporal, state, step, truths);
      if (!found.has(before.join())) found.set(before.join(), before);
    }
  return [...found.values()].map((truths) => ({ truths, steps }));
}
