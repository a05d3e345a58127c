/** Protocols in which one process walks over small numbers at random. */

import {
  atMost,
  atRandom,
  eventually,
  spec,
  strong,
  vocabulary,
  weak,
} from '../../../../checker/index.ts';

const { role, protocol, step } = vocabulary<never, 'node'>();

/** For each state, the outcomes of each of its draws. */
export type Table = readonly (readonly (readonly number[])[])[];

export const GOAL = 9;

const actionOf = (table: Table) => (at: number) =>
  (table[at] ?? []).flatMap((outcomes) => atRandom(outcomes.map((next) => step(next))));

export function walk(weakly: Table, strongly: Table = []) {
  const node = role<number>({
    initial: () => 0,
    actions: {
      weakly: actionOf(weakly),
      ...(strongly.length > 0 && { strongly: actionOf(strongly) }),
    },
  });
  return protocol({ name: 'walk', roles: () => ({ node: { count: 1, role: node } }) });
}

/** Requires the goal to be reached, given weak fairness to the first table and strong fairness to the second. Higher numbers are pruned. */
export const walkSpec = (
  weakly: Table,
  strongly: Table = [],
  options: { readonly probability?: 1 } = { probability: 1 },
) =>
  spec(walk(weakly, strongly), {
    about: 'a random walk',
    bounds: { most: atMost(GOAL, 'node', (at) => at) },
    properties: [
      eventually('it arrives', ({ node }) => node.includes(GOAL), {
        fairness: [weak('weakly'), ...(strongly.length > 0 ? [strong('strongly')] : [])],
        ...options,
      }),
    ],
  });
