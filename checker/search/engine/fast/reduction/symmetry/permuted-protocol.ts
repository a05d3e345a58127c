/**
 * Defines how a permutation of symmetric processes (members) acts on the local states, inboxes and fault states of a protocol. It also
 * gives their signatures: ids that describe a value from one member's point of view, by which symmetry reduction sorts the members. An
 * envelope is a message with its sender, and a fault state holds the fault counts and the partition.
 */

import { addTo } from '../../../../../language/collections.ts';
import type { NetworkOrder } from '../../../../../language/spec/faults.ts';
import { internPair, pairInterner, secondOf } from '../../memo/pair-interner.ts';
import { TupleInterner } from '../../memo/tuple-interner.ts';
import type { FaultStates } from '../../protocol/fault-states.ts';
import type { ProcessStates } from '../../protocol/process-states.ts';
import type { ProtocolValues } from '../../protocol/protocol-values.ts';
import { ProtocolImages } from '../protocol-images.ts';
import type { Permutations } from './permutations.ts';
import { permutedInterner } from './permuted-interner.ts';
import { type Permutable, PermutedValues } from './permuted-values.ts';

export class PermutedProtocol extends ProtocolImages<PermutedValues> {
  readonly permutations: Permutations;
  protected readonly inboxes: PermutedValues;
  readonly #processes: ReadonlyMap<string, number>;

  constructor(values: ProtocolValues, permutations: Permutations, order: NetworkOrder) {
    super(values, order, (interner) => permutedInterner(interner, permutations));
    this.permutations = permutations;
    this.#processes = new Map(values.processes.map(({ id }, process) => [String(id), process]));
    this.inboxes = new PermutedValues(permutations, this.#permutableInboxes());
  }

  process(process: number, permutation: number): number {
    const name = this.permutations.newName(permutation, this.values.process(process).id);
    // A class is a whole role, so all its members are processes.
    return this.#processes.get(String(name))!;
  }

  /** The image table for the states of one process, or of all processes in a symmetry class. */
  processStates(states: ProcessStates): PermutedValues {
    const signatures = pairInterner();
    const { values } = this;
    return new PermutedValues(this.permutations, {
      hasMembers: (id) =>
        this.locals.hasMembers(values.stateOf(states.localOf(id))) ||
        this.inboxes.hasMembers(states.inboxOf(id)),
      permuted: (id, permutation) => this.processState(states, id, permutation),
      signature: (id, member) => {
        const local = states.localOf(id);
        return internPair(
          signatures,
          // The status, timers and clock contain no process ids, so they enter the signature unchanged.
          values.withState(local, this.locals.signature(values.stateOf(local), member)),
          this.inboxes.signature(states.inboxOf(id), member),
        );
      },
    });
  }

  /** The image table for fault states, which refer to processes through partitions and Byzantine sets. */
  faultStates(states: FaultStates): PermutedValues {
    return new PermutedValues(this.permutations, {
      hasMembers: (id) => states.hasMembers(id),
      permuted: (id, permutation) =>
        states.permuted(id, (process) => this.process(process, permutation)),
      // Processes that differ only by a partition are left to `Ties`, which is no slower than a signature.
      signature: () => 0,
    });
  }

  #permutableInboxes(): Permutable {
    const { inboxes, envelopes } = this.values;
    const signatures = new TupleInterner();
    return {
      hasMembers: (inbox) =>
        inboxes
          .envelopesOf(inbox)
          .some(
            (envelope) =>
              this.#memberAt(this.values.senderOf(envelope)) !== undefined ||
              this.messages.hasMembers(secondOf(envelopes, envelope)),
          ),
      permuted: (inbox, permutation) => this.inbox(inbox, permutation),
      // A channel's signature combines those of its sender and its messages. The channels themselves are unordered.
      signature: (inbox, member) => {
        const channels = new Map<number, number[]>();
        for (const envelope of inboxes.envelopesOf(inbox)) {
          const from = this.values.senderOf(envelope);
          addTo(channels, from, this.messages.signature(secondOf(envelopes, envelope), member));
        }
        const parts = [...channels].map(([from, sent]) =>
          signatures.idOf([
            this.#signatureOfProcess(from, member),
            ...(this.order === 'fifo' ? sent : sent.sort((a, b) => a - b)),
          ]),
        );
        return signatures.idOf(parts.sort((a, b) => a - b));
      },
    };
  }

  #memberAt(process: number): number | undefined {
    return this.permutations.members.numberOf(String(this.values.process(process).id));
  }

  /** Returns -1 for the marked member, -2 - class for any other member, and the index of a process that is not symmetric. */
  #signatureOfProcess(process: number, member: number): number {
    const other = this.#memberAt(process);
    if (other === undefined) return process;
    return other === member ? -1 : -2 - this.permutations.members.classOf(other);
  }
}
