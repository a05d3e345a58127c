import type { NetworkOrder } from '../../../../../language/spec/faults.ts';
import { internPair, pairInterner, secondOf } from '../../memo/pair-interner.ts';
import { TupleInterner } from '../../memo/tuple-interner.ts';
import type { FaultStates } from '../../protocol/fault-states.ts';
import type { ProcessStates } from '../../protocol/process-states.ts';
import type { ProtocolValues } from '../../protocol/protocol-values.ts';
import { ProtocolImages } from '../protocol-images.ts';
import type { Permutations } from './permutations.ts';
import { renamedInterner } from './renamed-interner.ts';
import { type Renamable, RenamedValues } from './renamed-values.ts';

/** The images under renaming of every kind of value in a protocol, with their signatures. */
export class ProtocolRenaming extends ProtocolImages<RenamedValues> {
  readonly permutations: Permutations;
  protected readonly inboxes: RenamedValues;
  readonly #processes: ReadonlyMap<string, number>;

  constructor(values: ProtocolValues, permutations: Permutations, order: NetworkOrder) {
    super(values, order, (interner) => renamedInterner(interner, permutations));
    this.permutations = permutations;
    this.#processes = new Map(values.processes.map(({ id }, process) => [String(id), process]));
    this.inboxes = new RenamedValues(permutations, this.#renamableInboxes());
  }

  process(process: number, permutation: number): number {
    const name = this.permutations.newName(permutation, this.values.process(process).id);
    // A class is a whole role, so all its members are processes.
    return this.#processes.get(String(name))!;
  }

  /** The process states of one process, or of all processes of a class. */
  processStates(states: ProcessStates): RenamedValues {
    const signatures = pairInterner();
    const { values } = this;
    return new RenamedValues(this.permutations, {
      hasNames: (id) =>
        this.locals.hasNames(values.stateOf(states.localOf(id))) ||
        this.inboxes.hasNames(states.inboxOf(id)),
      renamed: (id, permutation) => this.processState(states, id, permutation),
      signature: (id, member) => {
        const local = states.localOf(id);
        return internPair(
          signatures,
          // The condition of a process has no names in it, so it is a part of the signature as it is.
          values.withState(local, this.locals.signature(values.stateOf(local), member)),
          this.inboxes.signature(states.inboxOf(id), member),
        );
      },
    });
  }

  /** Renames fault states: they contain the sides of a partition, and the Byzantine processes. */
  faultStates(states: FaultStates): RenamedValues {
    return new RenamedValues(this.permutations, {
      hasNames: (id) => states.hasNames(id),
      renamed: (id, permutation) =>
        states.renamed(id, (process) => this.process(process, permutation)),
      // Processes that only a partition tells apart are ordered by trying: that is no slower than a signature.
      signature: () => 0,
    });
  }

  #renamableInboxes(): Renamable {
    const { inboxes, envelopes } = this.values;
    const signatures = new TupleInterner();
    return {
      hasNames: (inbox) =>
        inboxes
          .envelopesOf(inbox)
          .some(
            (envelope) =>
              this.#memberAt(this.values.senderOf(envelope)) !== undefined ||
              this.messages.hasNames(secondOf(envelopes, envelope)),
          ),
      renamed: (inbox, permutation) => this.inbox(inbox, permutation),
      // The signature of a channel is that of its sender and those of its messages. Channels have no order.
      signature: (inbox, member) => {
        const channels = new Map<number, number[]>();
        for (const envelope of inboxes.envelopesOf(inbox)) {
          const from = this.values.senderOf(envelope);
          const sent = this.messages.signature(secondOf(envelopes, envelope), member);
          channels.set(from, [...(channels.get(from) ?? []), sent]);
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

  /** -1 for the marked member, below -1 the class of another member, else the number of the process. */
  #signatureOfProcess(process: number, member: number): number {
    const other = this.#memberAt(process);
    if (other === undefined) return process;
    return other === member ? -1 : -2 - this.permutations.members.classOf(other);
  }
}
