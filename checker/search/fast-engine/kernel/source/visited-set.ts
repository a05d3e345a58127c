// The hash table in which a search stores the fingerprints of visited states, in AssemblyScript.
// Each shard of this set has its own memory. The top 11 bits of a fingerprint select a region, and a shard holds consecutive regions of
// equal size. A region consists of 64-byte cache lines. Each line holds six fingerprints: their lower 64 bits, followed by a 16-bit tag for
// each. Fingerprints are therefore compared by 11 + 64 + 16 = 91 bits.

/** The buffers for the fingerprints to insert, and for the indices of those that were new. */
export const input: usize = 1 << 10;
export const output: usize = input + 16 * 4096;
/** For each fingerprint of a batch that belongs to this shard, its index and the address of its home line. */
const PENDING: usize = output + 4 * 4096;
export const linesStart: usize = 1 << 18;

const LINE: usize = 64;
const CELLS: usize = 6;
const TAGS: usize = 8 * CELLS;

/** The regions of this shard, and the number of lines in each. */
export let firstRegion: u32 = 0;
export let regions: u32 = 0;
export let lines: usize = 0;

/** The lower half of a fingerprint. It is never 0, which marks an empty cell. */
function lowOf(fingerprint: usize): u64 {
  const low = load<u64>(fingerprint);
  return low === 0 ? 1 : low;
}

/** The offset of a fingerprint's home line within its region. */
function lineIn(low: u64): usize {
  return <usize>(((low >> 32) * <u64>lines) >> 32) * LINE;
}

/** The cell of a line that holds the fingerprint or is empty; 0 if there is none. */
function cellIn(line: usize, low: u64, tag: u16): usize {
  const key = i64x2.splat(low);
  const hits = hitsIn(line, key) | (hitsIn(line + 16, key) << 2) | (hitsIn(line + 32, key) << 4);
  if (hits === 0) return 0;
  const cell = line + ((<usize>ctz(hits)) << 3);
  return isEmptyOrTagged(line, cell, tag) ? cell : otherCellIn(line, hits, tag);
}

function isEmptyOrTagged(line: usize, cell: usize, tag: u16): bool {
  return load<u64>(cell) === 0 || load<u16>(line + TAGS + ((cell - line) >> 2)) === tag;
}

/** Continues `cellIn` in the rare case that the first hit has a different tag. */
function otherCellIn(line: usize, hits: i32, tag: u16): usize {
  for (let rest = hits & (hits - 1); rest !== 0; rest &= rest - 1) {
    const cell = line + ((<usize>ctz(rest)) << 3);
    if (isEmptyOrTagged(line, cell, tag)) return cell;
  }
  return 0;
}

/** A bit mask of those of two adjacent cells that match the lower half or are empty. */
function hitsIn(cell: usize, key: v128): i32 {
  const both = v128.load(cell);
  return i64x2.bitmask(v128.or(i64x2.eq(both, key), i64x2.eq(both, i64x2.splat(0))));
}

/** Probes the lines that follow a full home line, wrapping around within the region. */
function probe(home: usize, low: u64, tag: u16): usize {
  const size = lines * LINE;
  const region = home - ((home - linesStart) % size);
  let cell: usize = 0;
  for (let line = home; cell === 0; cell = cellIn(line, low, tag)) {
    line += LINE;
    if (line === region + size) line = region;
    // Regions grow before they can fill up.
    if (line === home) unreachable();
  }
  return cell;
}

/** Returns 1 if the fingerprint was new, and 0 otherwise. */
function put(home: usize, low: u64, tag: u16): i32 {
  let cell = cellIn(home, low, tag);
  if (cell === 0) cell = probe(home, low, tag);
  const line = cell & ~(LINE - 1);
  const isNew = <i32>(load<u64>(cell) === 0);
  store<u64>(cell, low);
  store<u16>(line + TAGS + ((cell - line) >> 2), tag);
  return isNew;
}

/** The number of lines that are prefetched together. */
const PREFETCHED: i32 = 128;
const ALL_REGIONS: i32 = 2048;
/** Prevents the compiler from optimising the prefetch away. */
let sink: u64 = 0;

/** Reads lines in a loop that does nothing else, so that as many cache misses as possible overlap. */
function prefetch(from: usize, to: usize): void {
  let sum: u64 = 0;
  for (let entry = from; entry < to; entry += 8) sum ^= load<u64>(<usize>load<u32>(entry + 4));
  sink = sum;
}

/**
 * Inserts those of the first `count` input fingerprints that belong to this shard, and returns how many were new.
 * @param first the index to report for the first input fingerprint
 */
export function insert(count: i32, first: i32): i32 {
  const size = lines * LINE;
  const batch = (PREFETCHED * ALL_REGIONS) / <i32>regions;
  let end = output;
  for (let from = 0; from < count; from += batch) {
    let pending = PENDING;
    for (let index = from; index < min(count, from + batch); index++) {
      const fingerprint = input + ((<usize>index) << 4);
      const region = <u32>(load<u64>(fingerprint + 8) >> 53) - firstRegion;
      const isInShard = region < regions;
      const start = linesStart + (isInShard ? <usize>region : 0) * size;
      store<u32>(pending, index);
      store<u32>(pending + 4, <u32>(start + lineIn(lowOf(fingerprint))));
      pending += (<usize>isInShard) << 3;
    }
    prefetch(PENDING, pending);
    for (let entry = PENDING; entry < pending; entry += 8) {
      const index = load<i32>(entry);
      const fingerprint = input + ((<usize>index) << 4);
      const tag = <u16>(load<u64>(fingerprint + 8) >> 37);
      const isNew = put(load<u32>(entry + 4), lowOf(fingerprint), tag);
      store<i32>(end, first + index);
      end += (<usize>isNew) << 2;
    }
  }
  return <i32>((end - output) >> 2);
}

/** Enlarges the regions in place, from last to first, so that none overwrites one that has yet to move. Needs one spare region. */
export function grow(to: usize): void {
  const before = lines * LINE;
  const after = to * LINE;
  const scratch = linesStart + <usize>regions * after;
  lines = to;
  for (let rest = <usize>regions; rest > 0; rest--) {
    const region = linesStart + (rest - 1) * after;
    memory.copy(scratch, linesStart + (rest - 1) * before, before);
    memory.fill(region, 0, after);
    for (let line = scratch; line < scratch + before; line += LINE)
      for (let index: usize = 0; index < CELLS; index++) {
        const low = load<u64>(line + (index << 3));
        if (low === 0) break;
        put(region + lineIn(low), low, load<u16>(line + TAGS + (index << 1)));
      }
  }
  memory.fill(scratch, 0, before);
}
