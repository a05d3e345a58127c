import { Asymmetry } from '../../../../../language/errors.ts';
import { type ProtocolInstance, symmetricClasses } from '../../../../../language/model/instance.ts';
import type { FaultStates } from '../../protocol/fault-states.ts';
import type { HistorySlots } from '../../protocol/history-slots.ts';
import type { ProcessStates } from '../../protocol/process-states.ts';
import type { ProtocolValues } from '../../protocol/protocol-values.ts';
import type { ProtocolChanges } from '../changes.ts';
import { imagesBySlot, refuseHalf, slotsOf } from '../keyed-fields.ts';
import { RecordTest } from '../record-test.ts';
import type { Permutations } from './permutations.ts';
import type { ProtocolRenaming } from './protocol-renaming.ts';
import { renamedInterner } from './renamed-interner.ts';
import type { RenamedValues } from './renamed-values.ts';
import { permutationsOf, Symmetry } from './symmetry.ts';

export const protocolPermutations = (instance: ProtocolInstance): Permutations | undefined =>
  permutationsOf(symmetricClasses(instance));

/** The symmetry of a protocol. A process owns its process state and the history slots keyed by its id. The fault state is unowned. */
export class ProtocolSymmetry extends Symmetry implements ProtocolChanges {
  readonly images: ProtocolRenaming;
  readonly record: RecordTest;
  readonly #model: string;

  /**
   * @param processStates the interner of each process, shared within a symmetry class
   * @throws LayoutChange if the history's keys include only part of a class
   */
  constructor(
    values: ProtocolValues,
    processStates: readonly ProcessStates[],
    faultStates: FaultStates,
    history: HistorySlots,
    renaming: ProtocolRenaming,
  ) {
    const { permutations } = renaming;
    const { members } = permutations;
    const byRole = new Map<string, RenamedValues>();
    const renamedStates = values.processes.map(({ id, symmetric, roleName }, process) => {
      const key = symmetric ? roleName : String(id);
      const renamed = byRole.get(key) ?? renaming.processStates(processStates[process]!);
      byRole.set(key, renamed);
      return renamed;
    });
    const firstSlot = processStates.length + 1;
    refuseHalf(values.name, history.fields, members);
    super(permutations, {
      width: firstSlot + history.count,
      values: [
        ...renamedStates,
        renaming.faultStates(faultStates),
        ...imagesBySlot(history.fields, (interner) => renamedInterner(interner, permutations)),
      ],
      columns: members.ids.map((id) => {
        const process = values.processes.findIndex((one) => String(one.id) === String(id));
        const own = process < 0 ? [] : [process];
        return [...own, ...slotsOf(id, history.fields).map((slot) => firstSlot + slot)];
      }),
    });
    this.images = renaming;
    this.record = new RecordTest(values, history, this);
    this.#model = values.name;
  }

  /** @throws Asymmetry if a permutation changes the set of initial states; the processes have passed, so the history is at fault */
  testInitial(states: readonly Int32Array[]): void {
    const all = new Set(states.map(String));
    const image = Int32Array.from(states[0]!);
    const isAmong = (state: Int32Array, change: number) => {
      this.states.imageOf(state, change, image);
      return all.has(String(image));
    };
    if (this.samples.every((change) => states.every((state) => isAmong(state, change)))) return;
    throw new Asymmetry(
      `${this.#model}: the initial history treats some symmetric processes or values specially. It must not depend on their names; or declare no symmetry.`,
    );
  }
}
