/** The layout of a state in the WebAssembly kernel, and its fingerprint: the hash by which the search recognises visited states. */

/**
 * A row is a state in kernel memory: its 128-bit fingerprint, followed by its state vector, with one id in each slot of one, two or four
 * bytes. The first slot holds the fault counts and the partition. The kernel refers to a slot by its byte offset within the row.
 */
export const FINGERPRINT: usize = 16;
export const WORD: usize = 4;

/** The sizes of a row and of a slot, and the offset just past the last slot, in bytes. */
export let rowSize: usize = 0;
export let slotSize: usize = 1;
export let slotsEnd: usize = 0;

export function get(slot: usize): i32 {
  if (slotSize === 1) return load<u8>(slot);
  return slotSize === 2 ? load<u16>(slot) : load<i32>(slot);
}

export function set(slot: usize, id: i32): void {
  if (slotSize === 1) store<u8>(slot, <u8>id);
  else if (slotSize === 2) store<u16>(slot, <u16>id);
  else store<i32>(slot, id);
}

/** The finaliser of SplitMix64. */
function mix(bits: u64): u64 {
  let hash = (bits ^ (bits >> 30)) * 0xbf58476d1ce4e5b9;
  hash = (hash ^ (hash >> 27)) * 0x94d049bb133111eb;
  return hash ^ (hash >> 31);
}

/** The hash of one slot. A fingerprint is the sum of these hashes, so a step changes it by a constant delta. */
export function slotHash(offset: usize, id: i32): v128 {
  const bits = ((<u64>offset) << 32) | <u64>(<u32>id);
  const low = mix(bits + 0x9e3779b97f4a7c15);
  const high = mix(bits * 0xda942042e4dd58b5 + 0xd1342543de82ef95);
  return i64x2.replace_lane(i64x2.splat(low), 1, high);
}

/**
 * In a parallel search, whose threads have different ids, the address of a descriptor for each slot. Otherwise null.
 * A descriptor has the hash of the slot's place in the state, a pointer to its table, and whether the id 0 stands for an absent key. A table
 * has the address and the number of its cells, which hold the hashes of values by id. A hash that starts with 0 has not been computed yet.
 */
export let slotDescriptors: usize = 0;

/** Stores the hashes of a slot's place and of a value, and returns the address of the latter. */
declare function computeHash(slot: usize, id: i32): usize;

/** Like `slotHash`, but depends only on contents. A slot without a table has the same ids in all threads. */
function contentHash(offset: usize, id: i32): v128 {
  const slot = (offset - FINGERPRINT) >> (slotSize >> 1);
  const descriptor = slotDescriptors + 2 * FINGERPRINT * slot;
  if (id < load<i32>(descriptor + FINGERPRINT + WORD)) return i64x2.splat(0);
  const table = <usize>load<u32>(descriptor + FINGERPRINT);
  if (table === 0) return slotHash(offset, id);
  let cell = <usize>load<u32>(table) + FINGERPRINT * <usize>id;
  if (id >= load<i32>(table + WORD) || load<i32>(cell) === 0 || load<i32>(descriptor) === 0)
    cell = computeHash(slot, id);
  const low = mix(load<u64>(cell) - load<u64>(descriptor));
  const high = mix(load<u64>(cell + 8) - load<u64>(descriptor + 8));
  return i64x2.replace_lane(i64x2.splat(low), 1, high);
}

export function fingerprintRow(row: usize): void {
  let fingerprint = i64x2.splat(0);
  // A test within `slotHash` would keep it from being inlined.
  if (slotDescriptors === 0)
    for (let offset = FINGERPRINT; offset < slotsEnd; offset += slotSize)
      fingerprint = i64x2.add(fingerprint, slotHash(offset, get(row + offset)));
  else
    for (let offset = FINGERPRINT; offset < slotsEnd; offset += slotSize)
      fingerprint = i64x2.add(fingerprint, contentHash(offset, get(row + offset)));
  v128.store(row, fingerprint);
}

/** The delta that some writes add to the fingerprint of a row. Each write is an offset and an id. */
export function deltaOf(writes: usize, count: i32, row: usize): v128 {
  let delta = i64x2.splat(0);
  for (let write = writes, rest = count; rest > 0; rest--, write += 2 * WORD) {
    const offset = <usize>load<u32>(write);
    const before = get(row + offset);
    const after = load<i32>(write + WORD);
    if (before === after) continue;
    if (slotDescriptors === 0)
      delta = i64x2.add(delta, i64x2.sub(slotHash(offset, after), slotHash(offset, before)));
    else
      delta = i64x2.add(delta, i64x2.sub(contentHash(offset, after), contentHash(offset, before)));
  }
  return delta;
}
