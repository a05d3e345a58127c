import { FINGERPRINT, rowSize, WORD } from './rows';

// The kernel's cache of the results of model functions, in AssemblyScript, which lets the search expand most states without calling
// JavaScript. A state is a row of slots (value ids), and a memo table maps the slots that a function reads (its read set) to its result.
// All memo tables share one hash table with linear probing. An entry consists of the number of its memo table, the masked bytes of the row,
// and the result.

/** Has the model compute and store the result for a row after a miss. Returns the address of the result. */
declare function computeResult(table: i32, row: usize): usize;

/** For each memo table, a pointer to its read set: a byte offset into the row, a length in bytes, and a mask of that length. */
export let readSets: usize = 0;
/** Pointers to the entries, indexed by hash. The number of buckets is a power of two, and at least half of them are empty (0). */
export let buckets: usize = 0;
export let bucketMask: i32 = 0;

export function wordAt(base: usize, index: i32): i32 {
  return load<i32>(base + ((<usize>index) << 2));
}

function areSame(a: v128, b: v128): bool {
  return i64x2.all_true(i64x2.eq(a, b));
}

function hashStart(table: i32): u64 {
  return <u64>table * 0x9e3779b97f4a7c15;
}

function hashWith(before: u64, read: v128): u64 {
  const low = <u64>i64x2.extract_lane(read, 0) * 0xda942042e4dd58b5;
  const high = <u64>i64x2.extract_lane(read, 1) * 0xbf58476d1ce4e5b9;
  const hash = before + (low ^ (low >> 32)) + (high ^ (high >> 29));
  return (hash ^ (hash >> 31)) * 0x94d049bb133111eb;
}

function bucketOf(hash: u64): i32 {
  return <i32>(hash >> 32) & bucketMask;
}

function firstBucket(table: i32, row: usize): i32 {
  const mask = <usize>wordAt(readSets, table);
  const from = row + load<u32>(mask);
  const size = <usize>load<u32>(mask + WORD);
  let hash = hashStart(table);
  for (let vector: usize = 0; vector < size; vector += FINGERPRINT)
    hash = hashWith(hash, v128.and(v128.load(from + vector), v128.load(mask + 8 + vector)));
  return bucketOf(hash);
}

/** Returns the address of the memoised result for a row, or 0 on a miss. */
export function findResult(table: i32, row: usize): usize {
  const mask = <usize>wordAt(readSets, table);
  const from = row + load<u32>(mask);
  const size = <usize>load<u32>(mask + WORD);
  let bucket = firstBucket(table, row);
  for (let entry = wordAt(buckets, bucket); entry !== 0; entry = wordAt(buckets, bucket)) {
    bucket = (bucket + 1) & bucketMask;
    if (load<i32>(<usize>entry) !== table) continue;
    let vector: usize = 0;
    while (
      vector < size &&
      areSame(
        v128.and(v128.load(from + vector), v128.load(mask + 8 + vector)),
        v128.load(<usize>entry + WORD + vector),
      )
    )
      vector += FINGERPRINT;
    if (vector === size) return <usize>entry + WORD + size;
  }
  return 0;
}

export function resultOf(table: i32, row: usize): usize {
  const cached = findResult(table, row);
  return cached !== 0 ? cached : computeResult(table, row);
}

/** Writes the address of the result for each row. It may write 0 for an entry that is not in its first bucket, as for a miss. */
export function findResults(table: i32, rows: usize, count: i32, to: usize): void {
  const mask = <usize>wordAt(readSets, table);
  const size = <usize>load<u32>(mask + WORD);
  const end = to + WORD * <usize>count;
  if (size === 0 || size > 2 * FINGERPRINT) {
    for (let result = to, row = rows; result < end; result += WORD, row += rowSize)
      store<u32>(result, <u32>findResult(table, row));
    return;
  }
  // Most read sets span one or two SIMD vectors, and most entries are in their first bucket. The look-ups are independent, so they overlap.
  const isNarrow = size === FINGERPRINT;
  const first = v128.load(mask + 8);
  const second = isNarrow ? i64x2.splat(0) : v128.load(mask + 8 + FINGERPRINT);
  const start = hashStart(table);
  let row = rows + load<u32>(mask);
  for (let result = to; result < end; result += WORD, row += rowSize) {
    const low = v128.and(v128.load(row), first);
    const high = v128.and(v128.load(row + FINGERPRINT), second);
    let hash = hashWith(start, low);
    if (!isNarrow) hash = hashWith(hash, high);
    const entry = <usize>wordAt(buckets, bucketOf(hash));
    const isHit =
      load<i32>(entry) === table &&
      areSame(v128.load(entry + WORD), low) &&
      (isNarrow || areSame(v128.load(entry + WORD + FINGERPRINT), high));
    store<u32>(result, isHit ? <u32>(entry + WORD + size) : 0);
  }
}

/** Copies the masked bytes of a row into an entry, and inserts the entry. Returns the address of its result. */
export function storeEntry(entry: usize, row: usize): usize {
  const mask = <usize>wordAt(readSets, load<i32>(entry));
  const from = row + load<u32>(mask);
  const size = <usize>load<u32>(mask + WORD);
  for (let vector: usize = 0; vector < size; vector += FINGERPRINT)
    v128.store(
      entry + WORD + vector,
      v128.and(v128.load(from + vector), v128.load(mask + 8 + vector)),
    );
  insertEntry(entry);
  return entry + WORD + size;
}

export function insertEntry(entry: usize): void {
  const table = load<i32>(entry);
  // Treat the entry as a row: this is the address at which a row with the same masked bytes would start.
  const row = entry + WORD - load<u32>(<usize>wordAt(readSets, table));
  let free = firstBucket(table, row);
  while (wordAt(buckets, free) !== 0) free = (free + 1) & bucketMask;
  store<u32>(buckets + ((<usize>free) << 2), <u32>entry);
}

/** Writes the indices of the rows that have no entry in a memo table, and returns their count. */
export function findMisses(table: i32, rows: usize, count: i32, indices: usize): i32 {
  findResults(table, rows, count, indices);
  let misses = 0;
  for (let index = 0; index < count; index++)
    if (wordAt(indices, index) === 0 && findResult(table, rows + <usize>index * rowSize) === 0) {
      store<i32>(indices + ((<usize>misses) << 2), index);
      misses++;
    }
  return misses;
}
