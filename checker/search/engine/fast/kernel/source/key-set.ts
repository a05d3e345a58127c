// A part of the set of keys, in a memory of its own. The first eleven bits of a key's upper half are its region: each part has some neighbouring
// regions of equal size. A region consists of lines of 64 bytes, for one access to memory each: six keys, of each first the lower half, then 16 bits more.
// So 91 bits tell two keys apart.

/** Keys to be added, and the numbers of those that were new. */
export const input: usize = 1 << 10;
export const fresh: usize = input + 16 * 4096;
/** For each key of a block that is in this part: its number, and the address of its line. */
const OWN: usize = fresh + 4 * 4096;
/** Where the lines begin. */
export const table: usize = 1 << 18;

const LINE: usize = 64;
const PLACES: usize = 6;
const MORE: usize = 8 * PLACES;

/** The regions of this part, and the lines of each. */
export let firstRegion: u32 = 0;
export let regions: u32 = 0;
export let lines: usize = 0;

/** The lower half of a key; not 0, which marks a free place. */
function lowOf(key: usize): u64 {
  const low = load<u64>(key);
  return low === 0 ? 1 : low;
}

/** The distance of a key's own line from the start of its region. */
function lineIn(low: u64): usize {
  return <usize>(((low >> 32) * <u64>lines) >> 32) * LINE;
}

/** The place in a line that has a key or is free; 0 if there is none. */
function placeIn(line: usize, low: u64, more: u16): usize {
  const wanted = i64x2.splat(low);
  const hits =
    hitsIn(line, wanted) | (hitsIn(line + 16, wanted) << 2) | (hitsIn(line + 32, wanted) << 4);
  if (hits === 0) return 0;
  const place = line + ((<usize>ctz(hits)) << 3);
  return isPlaceOf(line, place, more) ? place : otherPlaceIn(line, hits, more);
}

/** Whether a place is free, or has the 16 bits more of a key. */
function isPlaceOf(line: usize, place: usize, more: u16): bool {
  return load<u64>(place) === 0 || load<u16>(line + MORE + ((place - line) >> 2)) === more;
}

/** The same as `placeIn` for the rare case that the first hit is another key. */
function otherPlaceIn(line: usize, hits: i32, more: u16): usize {
  for (let left = hits & (hits - 1); left !== 0; left &= left - 1) {
    const place = line + ((<usize>ctz(left)) << 3);
    if (isPlaceOf(line, place, more)) return place;
  }
  return 0;
}

/** Which of two places may have a key or are free, as bits. */
function hitsIn(place: usize, wanted: v128): i32 {
  const both = v128.load(place);
  return i64x2.bitmask(v128.or(i64x2.eq(both, wanted), i64x2.eq(both, i64x2.splat(0))));
}

/** The place in a region that has a key or is free, after its own line. */
function laterPlace(own: usize, low: u64, more: u16): usize {
  const size = lines * LINE;
  const region = own - ((own - table) % size);
  let place: usize = 0;
  for (let line = own; place === 0; place = placeIn(line, low, more)) {
    line += LINE;
    if (line === region + size) line = region;
    // The regions grow before one can be full.
    if (line === own) unreachable();
  }
  return place;
}

/** Adds a key, given its own line. Returns 1 if it is new, else 0. */
function put(own: usize, low: u64, more: u16): i32 {
  let place = placeIn(own, low, more);
  if (place === 0) place = laterPlace(own, low, more);
  const line = place & ~(LINE - 1);
  const isNew = <i32>(load<u64>(place) === 0);
  store<u64>(place, low);
  store<u16>(line + MORE + ((place - line) >> 2), more);
  return isNew;
}

/** So many lines are read before they are needed, so that cache misses overlap. */
const OVERLAPPING: i32 = 128;
const ALL_REGIONS: i32 = 2048;
/** Keeps the compiler from leaving out what only reads. */
let nothing: u64 = 0;

/** Reads lines in a loop that does nothing else, so that as many cache misses as possible overlap. */
function touch(from: usize, to: usize): void {
  let sum: u64 = 0;
  for (let one = from; one < to; one += 8) sum ^= load<u64>(<usize>load<u32>(one + 4));
  nothing = sum;
}

/**
 * Adds those of the first keys of the input that belong here.
 * @param first the number of the first one
 * @returns how many were new
 */
export function insert(count: i32, first: i32): i32 {
  const size = lines * LINE;
  const block = (OVERLAPPING * ALL_REGIONS) / <i32>regions;
  let end = fresh;
  for (let from = 0; from < count; from += block) {
    let own = OWN;
    for (let index = from; index < min(count, from + block); index++) {
      const key = input + ((<usize>index) << 4);
      const region = <u32>(load<u64>(key + 8) >> 53) - firstRegion;
      const isHere = region < regions;
      const start = table + (isHere ? <usize>region : 0) * size;
      store<u32>(own, index);
      store<u32>(own + 4, <u32>(start + lineIn(lowOf(key))));
      own += (<usize>isHere) << 3;
    }
    touch(OWN, own);
    for (let one = OWN; one < own; one += 8) {
      const index = load<i32>(one);
      const key = input + ((<usize>index) << 4);
      const more = <u16>(load<u64>(key + 8) >> 37);
      const isNew = put(load<u32>(one + 4), lowOf(key), more);
      store<i32>(end, first + index);
      end += (<usize>isNew) << 2;
    }
  }
  return <i32>((end - fresh) >> 2);
}

/** Enlarges the regions in their place, the last one first: so none overwrites another that has not moved. Behind the table there must be room for a region. */
export function grow(to: usize): void {
  const before = lines * LINE;
  const after = to * LINE;
  const moving = table + <usize>regions * after;
  lines = to;
  for (let left = <usize>regions; left > 0; left--) {
    const region = table + (left - 1) * after;
    memory.copy(moving, table + (left - 1) * before, before);
    memory.fill(region, 0, after);
    for (let line = moving; line < moving + before; line += LINE)
      for (let index: usize = 0; index < PLACES; index++) {
        const low = load<u64>(line + (index << 3));
        if (low === 0) break;
        put(region + lineIn(low), low, load<u16>(line + MORE + (index << 1)));
      }
  }
  memory.fill(moving, 0, before);
}
