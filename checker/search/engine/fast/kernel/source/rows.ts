/**
 * A row is a state: its key of 128 bits, then the numbers of the values in its slots, each of one, two or four bytes. The first slot has the faults
 * so far. The place of a slot is its distance from the start of the row.
 */
export const FINGERPRINT: usize = 16;
export const WORD: usize = 4;

/** The bytes of a row, those of a slot, and the place behind the last slot. */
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

/** Bits without a pattern, the same for the same input. */
function scattered(bits: u64): u64 {
  let hash = (bits ^ (bits >> 30)) * 0xbf58476d1ce4e5b9;
  hash = (hash ^ (hash >> 27)) * 0x94d049bb133111eb;
  return hash ^ (hash >> 31);
}

/** The part of a key that the value in a slot gives. The key is the sum of these parts, so a step changes it by a constant. */
export function partOf(place: usize, id: i32): v128 {
  const bits = ((<u64>place) << 32) | <u64>(<u32>id);
  const low = scattered(bits + 0x9e3779b97f4a7c15);
  const high = scattered(bits * 0xda942042e4dd58b5 + 0xd1342543de82ef95);
  return i64x2.replace_lane(i64x2.splat(low), 1, high);
}

/** Sets the key of a row. */
export function sumUp(row: usize): void {
  let key = i64x2.splat(0);
  for (let place = FINGERPRINT; place < slotsEnd; place += slotSize)
    key = i64x2.add(key, partOf(place, get(row + place)));
  v128.store(row, key);
}

/** How some writes change the key of a row. Each is a place and a number. */
export function changeBy(writes: usize, count: i32, row: usize): v128 {
  let change = i64x2.splat(0);
  for (let write = writes, left = count; left > 0; left--, write += 2 * WORD) {
    const place = <usize>load<u32>(write);
    const before = get(row + place);
    const after = load<i32>(write + WORD);
    if (before === after) continue;
    change = i64x2.add(change, i64x2.sub(partOf(place, after), partOf(place, before)));
  }
  return change;
}
