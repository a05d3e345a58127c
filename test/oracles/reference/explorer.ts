import type { Configuration } from '../../../checker/language/spec/configuration.ts';
import { risingSpans, shiftRising } from '../../../checker/language/values/rising-spans.ts';
import { ReferenceSearch } from '../../../checker/search/reference-engine/search.ts';
import {
  exceededBound,
  transitionSystemOf,
} from '../../../checker/search/semantics/configured-system.ts';
import type { ModelState } from '../../../checker/search/semantics/transition-system.ts';
import { orbitsOf } from './orbits.ts';

/** The results of a complete plain search. Depth and distances are in transitions. */
export interface NaiveSearchResult {
  readonly states: number;
  readonly transitions: number;
  readonly depth: number;
  readonly cut: { readonly [bound: string]: number };
  readonly taken: { readonly [action: string]: number };
  /** The distance of the nearest violation or witness; properties without one are missing. */
  readonly distances: { readonly [property: string]: number };
}

/** Explores all states with the reference engine. Returns undefined if there are more than `maxStates`. */
export const explore = (
  configuration: Configuration,
  maxStates = Infinity,
): NaiveSearchResult | undefined => findingsOf(configuration, maxStates);

/** Explores one state of each orbit. */
export const exploreOrbits = (configuration: Configuration, maxStates = Infinity) =>
  findingsOf(configuration, maxStates, orbitsOf(configuration));

/** Explores one of all states that differ only by shifts of rising numbers, and only one of each orbit if `orbits`. */
export function exploreShifted(configuration: Configuration, maxStates = Infinity, orbits = false) {
  const { key } = transitionSystemOf(configuration);
  const classOf = orbits ? orbitsOf(configuration) : key;
  return findingsOf(configuration, maxStates, (state) => classOf(lowered(configuration, state)));
}

/** Lowers the rising numbers of each family in a state by a multiple of `round`, so that the least is less than `round`. */
export const lowered = ({ bounds }: Configuration, state: ModelState, round = 1): ModelState =>
  bounds.reduce((lower, { measure }) => {
    if (measure.type !== 'range') return lower;
    const min = risingSpans(lower).get(measure.family)?.min ?? 0;
    return shiftRising(lower, new Map([[measure.family, (min % round) - min]]));
  }, state);

type ClassOf = (state: ModelState) => string;

/** A prime, whose multiples spread over a list. */
const STRIDE = 7919;

/**
 * Whether a model has more than `maxStates` states. Most random models do, so this must be quick: it evaluates no properties, and expands states in
 * a scattered order, in which fewer successors coincide than in a breadth-first search.
 */
function isLarger(configuration: Configuration, maxStates: number, classOf?: ClassOf): boolean {
  const system = transitionSystemOf(configuration);
  const seen = new Set<string>();
  const frontier: ModelState[] = [];
  const visit = (state: ModelState) => {
    const name = (classOf ?? system.key)(state);
    if (seen.has(name) || exceededBound(configuration, state, system.view(state))) return;
    seen.add(name);
    frontier.push(state);
  };
  for (const state of system.initial) visit(state);
  for (let turn = 0; frontier.length > 0 && seen.size <= maxStates; turn++)
    for (const state of frontier.splice((turn * STRIDE) % frontier.length, 1))
      for (const { target } of system.successors(state)) visit(target);
  return seen.size > maxStates;
}

function findingsOf(
  configuration: Configuration,
  maxStates: number,
  classOf?: ClassOf,
): NaiveSearchResult | undefined {
  if (maxStates < Infinity && isLarger(configuration, maxStates, classOf)) return undefined;
  const { bounds, properties } = configuration;
  const search = new ReferenceSearch(configuration, classOf);
  for (const _ of search.run());
  const {
    states,
    transitions,
    depth,
    prunedCounts: cuts,
    actionCounts: taken,
    discoveries: found,
  } = search;
  return {
    ...{ states, transitions, depth },
    cut: Object.fromEntries(bounds.map(({ name }, bound) => [name, cuts[bound] ?? 0])),
    taken: Object.fromEntries(taken),
    distances: Object.fromEntries(
      [...found].map(([property, { steps }]) => [properties[property]!.name, steps.length]),
    ),
  };
}
