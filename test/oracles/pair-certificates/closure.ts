/**
 * Checks by induction that after each step of an execution that is sorted by round, some renaming of the state has the history and the round
 * of a cell, and each two of its atoms are a pair there. This needs neither quorums nor an order of the cells.
 */

import { getOrCreate } from '../../../checker/language/collections.ts';
import {
  type ProtocolInstance,
  symmetricClasses,
} from '../../../checker/language/model/instance.ts';
import type { Envelope } from '../../../checker/language/model/subject.ts';
import { canonicalJson, stringifyJson } from '../../../checker/language/values/canonical.ts';
import { canonicalKey } from '../../../checker/language/values/canonical-key.ts';
import { toStateValue } from '../../../checker/language/values/state-value.ts';
import { rename } from '../../../checker/search/fast-engine/reduction/symmetry/rename.ts';
import {
  addIntersection,
  type Bits,
  has,
  intersects,
  isSubset,
  membersOf,
  noBits,
  toggle,
} from './bits.ts';
import {
  type AtomValue,
  demand,
  type Hint,
  type IdMapping,
  type NodeValue,
  type PairCertificate,
} from './certificate.ts';
import type { ReachedCell } from './invariants.ts';
import type { ReferenceSteps } from './reference-steps.ts';
import type { RoundOrder } from './round-order.ts';

/** A cell, as seen through a renaming. */
interface Target {
  readonly rows: readonly Bits[];
  readonly positionOf: (atom: AtomValue) => number | undefined;
}

const textOf = (facts: unknown): string => stringifyJson(canonicalJson(facts ?? null));

// Renaming keeps the type of a value.
const renamed = <Value>(value: Value, mapping: IdMapping) =>
  toStateValue(rename(value, (id) => mapping.get(id) ?? id) as Value);

function admits({ rows, positionOf }: Target, atoms: readonly AtomValue[]): boolean {
  const positions = atoms.map(positionOf);
  return positions.every(
    (one) =>
      one !== undefined &&
      positions.every((other) => other !== undefined && has(rows[one]!, other)),
  );
}

/** @param needs for some atoms, the positions in the source of those with which the target must pair them */
function checkExits(
  source: ReachedCell,
  target: Target,
  needs: ReadonlyMap<AtomValue, Bits>,
): void {
  const positionOf = (atom: AtomValue) => {
    const position = target.positionOf(atom);
    demand(position !== undefined, 'an atom is missing after an exit');
    return position;
  };
  const positions = source.atoms.map((atom) => (needs.has(atom) ? positionOf(atom) : -1));
  for (const [atom, partners] of needs) {
    const row = target.rows[positionOf(atom)]!;
    demand(
      membersOf(partners).every((other) => has(row, positions[other]!)),
      'a pair is missing after an exit',
    );
  }
}

function positionsIn({ atoms }: ReachedCell, isWanted: (atom: AtomValue) => boolean): Bits {
  const positions = noBits(atoms.length);
  for (const [position, atom] of atoms.entries()) if (isWanted(atom)) toggle(positions, position);
  return positions;
}

/**
 * Each node of a process, alone and with each of its messages, if every peer has a node in their frame. The frame has the atoms that may
 * stay, and is overwritten for the next input.
 */
function* inputsOf({ rows }: ReachedCell, process: number, nodes: readonly Bits[], inbox: Bits) {
  const own = nodes[process]!;
  const frame = noBits(rows.length);
  for (const node of membersOf(own)) {
    const partners = rows[node]!.map((bits, word) => bits & ~own[word]!);
    for (const message of [node, ...membersOf(inbox).filter((one) => has(partners, one))]) {
      addIntersection(frame.fill(0), partners, rows[message]!);
      if (nodes.every((peer) => peer === own || intersects(peer, frame)))
        yield { node, message, frame };
    }
  }
}

interface Parts {
  readonly model: ProtocolInstance;
  readonly certificate: PairCertificate;
  readonly steps: ReferenceSteps;
  readonly rounds: RoundOrder;
}

export class ClosureCheck {
  /** The number of pairs of different atoms in the cells that have been reached. */
  pairs = 0;
  readonly #parts: Parts;
  readonly #reached = new Map<number, ReachedCell & Target>();
  readonly #interned = new Map<AtomValue, AtomValue>();
  readonly #images = new Map<IdMapping, Map<AtomValue, AtomValue>>();

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  /** Returns the cells that executions may reach. @throws Rejected if they lack an initial state or the result of a step */
  run(): readonly ReachedCell[] {
    const { certificate, steps, rounds } = this.#parts;
    for (const state of steps.system.initial) {
      const nodes = state.processes.map((_, process) => steps.nodeIn(state, process));
      const atoms = [...nodes, ...state.processes.flatMap(({ inbox }) => steps.messagesOf(inbox))];
      const round = Math.min(...nodes.map((node) => rounds.of(node)));
      const targets = certificate.starts.map((hint) => this.#follow(hint, state.history, round));
      demand(
        targets.some((target) => target && admits(target, atoms)),
        'an initial state is missing',
      );
    }
    for (const cell of this.#reached.values()) this.#checkCell(cell);
    return [...this.#reached.values()];
  }

  #checkCell(cell: ReachedCell & Target): void {
    const { atoms, rows } = cell;
    const outcomeOf = this.#outcomesIn(cell);
    const exits = new Map<Target, Map<AtomValue, Bits>>();
    for (const { step, frame, node, message } of this.#stepsIn(cell)) {
      const added = [step.to, ...step.sent];
      const { stays, follow } = outcomeOf(step.event, this.#parts.rounds.of(step.to));
      const target = stays ? cell : cell.hintsFor(node, message).map(follow).find(Boolean);
      demand(target, 'an exit leads to no cell with its history and round');
      demand(admits(target, added), 'the result of a step is missing');
      if (stays) {
        demand(
          added.every((atom) => isSubset(frame, rows[cell.positionOf(atom)!]!)),
          'a pair is missing within a cell',
        );
        continue;
      }
      const needs = getOrCreate(exits, target, () => new Map<AtomValue, Bits>());
      const needsOf = (atom: AtomValue) => getOrCreate(needs, atom, () => noBits(atoms.length));
      for (const atom of added) addIntersection(needsOf(atom), frame, frame);
      for (const kept of membersOf(frame))
        addIntersection(needsOf(atoms[kept]!), rows[kept]!, frame);
    }
    for (const [target, needs] of exits) checkExits(cell, target, needs);
  }

  /** The steps that a cell admits and that are not out of turn. */
  *#stepsIn(cell: ReachedCell) {
    const { model, steps, rounds } = this.#parts;
    const nodes = model.processes.map(({ id }) =>
      positionsIn(cell, (atom) => 'self' in atom && atom.self === id),
    );
    for (const [process, { id }] of model.processes.entries()) {
      const inbox = positionsIn(cell, (atom) => 'to' in atom && atom.to === id);
      for (const { node, message, frame } of inputsOf(cell, process, nodes, inbox)) {
        // The positions were selected by these types.
        const from = cell.atoms[node] as NodeValue;
        const envelope = message === node ? undefined : (cell.atoms[message] as Envelope);
        for (const step of steps.of(from, envelope)) {
          rounds.record(from, envelope, step);
          if (rounds.of(step.to) >= cell.round) yield { step, frame, node, message };
        }
      }
    }
  }

  /** Returns a cached function that tells where a step with an event and a round leads. */
  #outcomesIn(cell: ReachedCell) {
    const { history } = this.#parts.model;
    const compute = (event: unknown, round: number) => {
      const facts = event === undefined ? cell.facts : history?.record(cell.facts, event);
      const targets = new Map<Hint, Target | false>();
      return {
        stays: round === cell.round && textOf(facts) === cell.history,
        follow: (hint: Hint) => getOrCreate(targets, hint, () => this.#follow(hint, facts, round)),
      };
    };
    const outcomes = new Map<string, ReturnType<typeof compute>>();
    return (event: unknown, round: number) =>
      getOrCreate(outcomes, `${round} ${event === undefined ? '' : canonicalKey(event)}`, () =>
        compute(event, round),
      );
  }

  /** The cell that a hint names; false if it has another history or round. */
  #follow({ cell: index, mapping }: Hint, facts: unknown, round: number): Target | false {
    const { model, certificate, steps } = this.#parts;
    const classes = symmetricClasses(model);
    demand(
      [...mapping.keys()].every((id) => classes.flat().includes(id)) &&
        classes.every((ids) =>
          ids.every((id) => ids.some((other) => (mapping.get(other) ?? other) === id)),
        ),
      'a renaming is not a permutation of symmetric ids',
    );
    const [claimed, image] = [certificate.cells[index], renamed(facts ?? null, mapping)];
    if (claimed?.round !== round || claimed.history !== textOf(image)) return false;
    const { rows, positionOf } = getOrCreate(this.#reached, index, () =>
      // Without a history variable, properties see `undefined`.
      this.#read({ ...claimed, facts: facts === undefined ? undefined : image }),
    );
    const images = getOrCreate(this.#images, mapping, () => new Map());
    return {
      rows,
      positionOf: (atom) =>
        positionOf(getOrCreate(images, atom, () => steps.intern(renamed(atom, mapping)))),
    };
  }

  #read(cell: ReachedCell): ReachedCell & Target {
    const { rows } = cell;
    const atoms = cell.atoms.map((atom) =>
      getOrCreate(this.#interned, atom, () => this.#parts.steps.intern(atom)),
    );
    const positions = new Map(atoms.map((atom, position) => [atom, position]));
    const words = noBits(atoms.length).length;
    demand(
      positions.size === atoms.length &&
        rows.length === atoms.length &&
        rows.every(({ length }) => length === words),
      'a cell is malformed',
    );
    for (const [position, row] of rows.entries()) {
      const partners = membersOf(row);
      demand(
        partners.every((other) => has(rows[other]!, position)),
        'a pair has only one direction',
      );
      this.pairs += partners.filter((other) => other < position).length;
    }
    return { ...cell, atoms, positionOf: (atom) => positions.get(atom) };
  }
}
