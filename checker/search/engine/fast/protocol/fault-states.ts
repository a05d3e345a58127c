import type { ProtocolInstance } from '../../../../language/model/instance.ts';
import type { FaultsSoFar } from '../../../../language/model/subject.ts';
import { type Environment, FAULTS, isAmong } from '../../../../language/spec/faults.ts';
import { FaultCounts } from './fault-budget.ts';
import { type Partition, partitionsOf } from './partitions.ts';

/**
 * FaultChanges of a fault state, by number. The first `FAULTS.length` of them count one more fault; the others begin at these numbers.
 */
interface FaultChanges {
  /** A clock drifts: the fault state stays the same. */
  readonly drift: number;
  /** turn + p: process p becomes Byzantine. */
  readonly turn: number;
  /** lie + p: stays the same, and requires that process p is Byzantine. */
  readonly lie: number;
  /** link + s * processes + r: stays the same, and requires that the link from s to r is not cut. Not a fault. */
  readonly link: number;
  readonly count: number;
}

/**
 * Numbers the fault states. A fault state has the count of each fault, the present partition, and the set of Byzantine processes.
 * Transitions look up the next fault state in one table of integers.
 */
export class FaultStates {
  /** The number of fault states. */
  readonly size: number;
  readonly changes: FaultChanges;
  readonly #counts: FaultCounts;
  readonly #partitions: readonly Partition[];
  /** The sets of processes that may be Byzantine, as bits. The first is empty. */
  readonly #byzantineSets: readonly number[];
  readonly #processes: number;
  /** At `change * size + id`. */
  readonly #afterChange: Int32Array;
  /** At `id * processes + process`. */
  readonly #cutFrom: Int32Array;

  constructor(instance: ProtocolInstance, environment: Environment) {
    const processes = instance.processes.length;
    // The set of Byzantine processes implies the count of this fault.
    this.#counts = new FaultCounts({ ...environment.budget, byzantine: 0 });
    this.#partitions = partitionsOf(instance, environment);
    this.#byzantineSets = setsOf(
      byzantineCandidates(instance, environment),
      environment.budget.byzantine,
    );
    this.#processes = processes;
    this.size = this.#counts.size * (1 + this.#partitions.length) * this.#byzantineSets.length;
    const drift = FAULTS.length;
    const link = drift + 1 + 2 * processes;
    const links = this.#partitions.length === 0 ? 0 : processes * processes;
    this.changes = {
      drift,
      turn: drift + 1,
      lie: drift + 1 + processes,
      link,
      count: link + links,
    };
    this.#cutFrom = new Int32Array(this.size * processes);
    for (let id = 0; id < this.size; id++)
      this.#cutFrom.set(this.partitionOf(id)?.from ?? [], id * processes);
    this.#afterChange = new Int32Array(this.changes.count * this.size);
    for (let change = 0; change < this.changes.count; change++) {
      for (let id = 0; id < this.size; id++)
        this.#afterChange[change * this.size + id] = this.#changed(change, id);
    }
  }

  /** Whether there may be a partition. */
  get hasPartitions(): boolean {
    return this.#partitions.length > 0;
  }

  /** The fault state after a change; -1 if the change is not possible. */
  after(change: number, id: number): number {
    return this.#afterChange[change * this.size + id]!;
  }

  /** The senders whose messages do not reach a process, as bits. */
  cutFrom(id: number, process: number): number {
    return this.#cutFrom[id * this.#processes + process]!;
  }

  /** The change that the delivery of a message requires; -1 if there are no partitions. */
  linkChange(from: number, to: number): number {
    return this.#partitions.length === 0 ? -1 : this.changes.link + from * this.#processes + to;
  }

  partitionOf(id: number): Partition | undefined {
    return this.#partitions[this.#partsOf(id)[1] - 1];
  }

  /** The fault states that a partition, or the end of the present one, leads to. */
  partitionSteps(id: number): readonly { readonly to: number; readonly partition?: Partition }[] {
    const [counts, present, set] = this.#partsOf(id);
    if (present > 0) return [{ to: this.#idOf(counts, 0, set) }];
    const after = this.#counts.after(counts, 'partition');
    if (after < 0) return [];
    return this.#partitions.map((partition, index) => ({
      to: this.#idOf(after, index + 1, set),
      partition,
    }));
  }

  countsOf(id: number): FaultsSoFar {
    const [counts, , set] = this.#partsOf(id);
    return { ...this.#counts.countsOf(counts), byzantine: sizeOf(this.#byzantineSets[set]!) };
  }

  /** Whether a process is cut off or Byzantine. */
  hasNames(id: number): boolean {
    const [, partition, set] = this.#partsOf(id);
    return partition > 0 || set > 0;
  }

  /** The fault state after each process has taken the place of another, whose number `placeOf` gives. */
  renamed(id: number, placeOf: (process: number) => number): number {
    const [counts, partition, set] = this.#partsOf(id);
    const places = Array.from({ length: this.#processes }, (_, process) => placeOf(process));
    const placed = (bits: number) =>
      places.reduce((all, place, process) => all | (((bits >>> process) & 1) << place), 0);
    const senders = this.#partitions[partition - 1]?.from.map(placed);
    const index = this.#partitions.findIndex(({ from }) =>
      senders?.every((bits, process) => from[places[process]!] === bits),
    );
    return this.#idOf(
      counts,
      index + 1,
      this.#byzantineSets.indexOf(placed(this.#byzantineSets[set]!)),
    );
  }

  #changed(change: number, id: number): number {
    const { drift, turn, lie, link } = this.changes;
    const [counts, partition, set] = this.#partsOf(id);
    if (change < drift) {
      const after = this.#counts.after(counts, FAULTS[change]!);
      return after < 0 ? -1 : this.#idOf(after, partition, set);
    }
    if (change === drift) return id;
    const lying = this.#byzantineSets[set]!;
    if (change < lie) {
      const more = this.#byzantineSets.indexOf(lying | (1 << (change - turn)));
      return more < 0 ? -1 : this.#idOf(counts, partition, more);
    }
    if (change < link) return (lying & (1 << (change - lie))) === 0 ? -1 : id;
    const [from, to] = [
      Math.floor((change - link) / this.#processes),
      (change - link) % this.#processes,
    ];
    return (this.cutFrom(id, to) & (1 << from)) === 0 ? id : -1;
  }

  #idOf(counts: number, partition: number, set: number): number {
    return counts + this.#counts.size * (partition + (1 + this.#partitions.length) * set);
  }

  /** The id of the counts, the partition from 1 (0 for none), and the index of the set of Byzantine processes. */
  #partsOf(id: number): readonly [counts: number, partition: number, set: number] {
    const rest = Math.floor(id / this.#counts.size);
    const shapes = 1 + this.#partitions.length;
    return [id % this.#counts.size, rest % shapes, Math.floor(rest / shapes)];
  }
}

/** The processes that may become Byzantine, by number. */
export const byzantineCandidates = (
  { processes }: ProtocolInstance,
  { budget, lying }: Environment,
): readonly number[] =>
  budget.byzantine === 0
    ? []
    : [...processes.keys()].filter((process) => {
        const { role, roleName } = processes[process]!;
        return role.alphabet !== undefined && isAmong(roleName, lying);
      });

/** All subsets of some numbers with at most `most` elements, as bits, by size. */
function setsOf(numbers: readonly number[], most: number): readonly number[] {
  const sets = [0];
  for (let size = 1; size <= Math.min(most, numbers.length); size++) {
    for (const set of sets.filter((one) => sizeOf(one) === size - 1)) {
      for (const number of numbers) if (1 << number > set) sets.push(set | (1 << number));
    }
  }
  return sets;
}

const sizeOf = (bits: number): number => (bits === 0 ? 0 : (bits & 1) + sizeOf(bits >>> 1));
