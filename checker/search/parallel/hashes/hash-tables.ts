/** Fills the tables from which the kernel takes the hashes of contents. `fast-engine/kernel/source/rows.ts` has their layout. */

import { getOrCreate } from '../../../language/collections.ts';
import { FINGERPRINT, type KernelMemory, WORD } from '../../fast-engine/kernel/kernel-memory.ts';
import type { SlotContent } from './slot-contents.ts';

const DESCRIPTOR = 2 * FINGERPRINT;

/** Makes the kernel hash the contents of slots instead of their ids. It must not have computed any fingerprint yet. */
export function hashByContents(
  memory: KernelMemory,
  slots: number,
  contents: readonly SlotContent[],
): void {
  const descriptors = memory.reserve(DESCRIPTOR * slots);
  const tables = new Map<object, number>();
  for (const [index, { hashOfValue, isSplit }] of contents.entries()) {
    const table = getOrCreate(tables, hashOfValue, () => memory.reserve(2 * WORD));
    const descriptor = descriptors + DESCRIPTOR * (index + 1);
    memory.ints.set([table, isSplit ? 1 : 0], (descriptor + FINGERPRINT) / WORD);
  }

  function store(address: number, hash: Int32Array): void {
    memory.ints[address / WORD] = hash[0] || 1;
    for (let word = 1; word < hash.length; word++) memory.ints[address / WORD + word] = hash[word]!;
  }

  function cellOf(table: number, id: number): number {
    const capacity = memory.ints[table / WORD + 1]!;
    if (id >= capacity) {
      const old = memory.addressAt(table);
      const cells = memory.reserve(FINGERPRINT * 2 * (id + 1));
      memory.bytes.copyWithin(cells, old, old + FINGERPRINT * capacity);
      memory.ints.set([cells, 2 * (id + 1)], table / WORD);
    }
    return memory.addressAt(table) + FINGERPRINT * id;
  }

  memory.kernel.slotDescriptors.value = descriptors;
  memory.computeHash = (slot, id) => {
    const { hashOfValue, hashOfPlace } = contents[slot - 1]!;
    const descriptor = descriptors + DESCRIPTOR * slot;
    if (memory.ints[descriptor / WORD] === 0) store(descriptor, hashOfPlace());
    const cell = cellOf(memory.addressAt(descriptor + FINGERPRINT), id);
    store(cell, hashOfValue(id));
    return cell;
  };
}
