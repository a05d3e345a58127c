import { FINGERPRINT, rowSize, WORD } from './rows';

// A reader reads some bytes of a row, and has an answer for each value of them. An entry is an answer: first the number of its reader, then the bytes
// read, then the answer itself.

/** Asks the model for the answer to a reader for a row, and remembers it. Returns its address. */
declare function learn(reader: i32, row: usize): usize;

/** For each reader the address of the place in a row from which on it reads, of the size of what it reads, and of a mask for that. */
export let readers: usize = 0;
/** The addresses of the entries, by a hash. The number of places is a power of two; at least half are 0, where an entry without a reader stands. */
export let memo: usize = 0;
export let memoMask: i32 = 0;

export function wordAt(base: usize, index: i32): i32 {
  return load<i32>(base + ((<usize>index) << 2));
}

function areSame(one: v128, other: v128): bool {
  return i64x2.all_true(i64x2.eq(one, other));
}

function hashStart(reader: i32): u64 {
  return <u64>reader * 0x9e3779b97f4a7c15;
}

function hashWith(before: u64, read: v128): u64 {
  const low = <u64>i64x2.extract_lane(read, 0) * 0xda942042e4dd58b5;
  const high = <u64>i64x2.extract_lane(read, 1) * 0xbf58476d1ce4e5b9;
  const hash = before + (low ^ (low >> 32)) + (high ^ (high >> 29));
  return (hash ^ (hash >> 31)) * 0x94d049bb133111eb;
}

function placeOf(hash: u64): i32 {
  return <i32>(hash >> 32) & memoMask;
}

function firstPlace(reader: i32, row: usize): i32 {
  const mask = <usize>wordAt(readers, reader);
  const from = row + load<u32>(mask);
  const size = <usize>load<u32>(mask + WORD);
  let hash = hashStart(reader);
  for (let vector: usize = 0; vector < size; vector += FINGERPRINT)
    hash = hashWith(hash, v128.and(v128.load(from + vector), v128.load(mask + 8 + vector)));
  return placeOf(hash);
}

/** The answer to a reader for a row; 0 if it is not known. */
export function recall(reader: i32, row: usize): usize {
  const mask = <usize>wordAt(readers, reader);
  const from = row + load<u32>(mask);
  const size = <usize>load<u32>(mask + WORD);
  let place = firstPlace(reader, row);
  for (let entry = wordAt(memo, place); entry !== 0; entry = wordAt(memo, place)) {
    place = (place + 1) & memoMask;
    if (load<i32>(<usize>entry) !== reader) continue;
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

export function answerTo(reader: i32, row: usize): usize {
  const known = recall(reader, row);
  return known !== 0 ? known : learn(reader, row);
}

/** Writes the answer to a reader for each of some rows; 0 where it is not known at once. */
export function recallAll(reader: i32, rows: usize, count: i32, to: usize): void {
  const mask = <usize>wordAt(readers, reader);
  const size = <usize>load<u32>(mask + WORD);
  const end = to + WORD * <usize>count;
  if (size === 0 || size > 2 * FINGERPRINT) {
    for (let answer = to, row = rows; answer < end; answer += WORD, row += rowSize)
      store<u32>(answer, <u32>recall(reader, row));
    return;
  }
  // Most readers read one or two vectors, and find their entry at once. No look-up waits for another.
  const isOne = size === FINGERPRINT;
  const first = v128.load(mask + 8);
  const second = isOne ? i64x2.splat(0) : v128.load(mask + 8 + FINGERPRINT);
  const start = hashStart(reader);
  let row = rows + load<u32>(mask);
  for (let answer = to; answer < end; answer += WORD, row += rowSize) {
    const one = v128.and(v128.load(row), first);
    const other = v128.and(v128.load(row + FINGERPRINT), second);
    let hash = hashWith(start, one);
    if (!isOne) hash = hashWith(hash, other);
    const entry = <usize>wordAt(memo, placeOf(hash));
    const isHit =
      load<i32>(entry) === reader &&
      areSame(v128.load(entry + WORD), one) &&
      (isOne || areSame(v128.load(entry + WORD + FINGERPRINT), other));
    store<u32>(answer, isHit ? <u32>(entry + WORD + size) : 0);
  }
}

/** Makes an entry known for a row. Returns the address of the answer. */
export function remember(entry: usize, row: usize): usize {
  const mask = <usize>wordAt(readers, load<i32>(entry));
  const from = row + load<u32>(mask);
  const size = <usize>load<u32>(mask + WORD);
  for (let vector: usize = 0; vector < size; vector += FINGERPRINT)
    v128.store(
      entry + WORD + vector,
      v128.and(v128.load(from + vector), v128.load(mask + 8 + vector)),
    );
  place(entry);
  return entry + WORD + size;
}

/** Puts an entry into the table. */
export function place(entry: usize): void {
  const reader = load<i32>(entry);
  // The entry has the bytes that its reader reads where a row would have them.
  const row = entry + WORD - load<u32>(<usize>wordAt(readers, reader));
  let free = firstPlace(reader, row);
  while (wordAt(memo, free) !== 0) free = (free + 1) & memoMask;
  store<u32>(memo + ((<usize>free) << 2), <u32>entry);
}

/** Writes the numbers of those rows for which a reader has no answer. Returns how many. */
export function findUnknown(reader: i32, rows: usize, count: i32, numbers: usize): i32 {
  recallAll(reader, rows, count, numbers);
  let found = 0;
  for (let index = 0; index < count; index++)
    if (wordAt(numbers, index) === 0 && recall(reader, rows + <usize>index * rowSize) === 0) {
      store<i32>(numbers + ((<usize>found) << 2), index);
      found++;
    }
  return found;
}
