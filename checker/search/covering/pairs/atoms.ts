/** An atom is a part of a state: a node, which is a local state of one process, or a message. Both are numbered together. */

import type { GraphStep } from '../local-graph.ts';
import type { SymmetryGroup } from '../symmetry-group.ts';

export const nodeAtom = (node: number): number => 2 * node;
export const messageAtom = (message: number): number => 2 * message + 1;
export const isMessage = (atom: number): boolean => (atom & 1) === 1;

/** The node or the message. */
export const idIn = (atom: number): number => atom >> 1;

/** The atoms that a step needs. */
export const atomsBefore = ({ from, message }: GraphStep): number[] =>
  message < 0 ? [nodeAtom(from)] : [nodeAtom(from), messageAtom(message)];

/** The atoms that a step adds. */
export const atomsAfter = ({ to, effect }: GraphStep): number[] => [
  nodeAtom(to),
  ...effect.sends.map(messageAtom),
];

export const imageOf = (group: SymmetryGroup, atom: number, permutation: number): number =>
  isMessage(atom)
    ? messageAtom(group.messages.imageOf(idIn(atom), permutation))
    : nodeAtom(group.nodes.imageOf(idIn(atom), permutation));
