import { answerTo, recallAll, wordAt } from './answers';
import { changeBy, FINGERPRINT, get, partOf, rowSize, set, sumUp, WORD } from './rows';

// The answers of some readers are the steps of a state. Such an answer has:
// - a header: how many messages wait, the number of runs, and that of steps;
// - runs of steps under one condition: the number of the condition, how many steps, how often they were taken, and where they begin in the answer;
// - the steps: for each how it changes the key, and the address of its rest.
//
// The rest is read only if a step leads to a new state: its label, the number of writes, the number of readers, then the writes, then the readers.
// If there are readers, the address is odd: their answers are how the key changes, a number of writes, and the writes.
const HEADER: usize = 12;
const RUN: usize = 16;
const STEP: usize = 20;
const REST: usize = 12;

/** Writes which conditions hold with these faults so far, and room for so many more messages. Returns the address. */
declare function enable(faults: i32, room: i32): usize;

/** The readers whose answers are steps, and their answers in the states of a block: first all of the first reader. */
export let firstReader: i32 = 0;
export let lastReader: i32 = 0;
export let answers: usize = 0;

/** How many messages may be in flight, by which number more room makes no difference, and the rows of conditions by faults and room. */
export let mostInFlight: i32 = 0x40000000;
export let mostRoom: i32 = 0;
export let conditions: usize = 0;
/** For each bound how many steps it has cut, and for each state of a block whether it has a step that is no fault. */
export let cuts: usize = 0;
export let alive: usize = 0;
/** For each state of a block how many successors have a place here, but are not found here; or 0 if none has. The address of their rest is 0. */
export let others: usize = 0;

/**
 * The successors of a block: their keys, and for each the number of the state before it in the block, the address of the rest of the step, the faults so far,
 * and the number of the step among those of its state.
 */
export let keys: usize = 0;
export let infos: usize = 0;
export let found: i32 = 0;
export let mostFound: i32 = 0;
const INFO: usize = 16;

/** The keys that were found last. Their places in the table are 8 bytes large. */
export let recent: usize = 0;
const RECENT: i32 = (1 << 15) - 1;

export let transitions: f64 = 0;
/** 1 where steps are counted, else 0; and 1 where successors are left out that were found recently. */
export let counts: i32 = 1;
export let filters: i32 = 1;

/** Looks up the steps of a block of states, as far as they are known. */
export function lookUp(block: usize, count: i32): void {
  for (let reader = firstReader; reader < lastReader; reader++)
    recallAll(reader, block, count, answers + WORD * <usize>((reader - firstReader) * count));
}

/**
 * Finds the successors of the states from number `from` on, after `lookUp`.
 * @returns the number of the first state whose successors have no room any more, or `count`
 */
export function expand(block: usize, from: i32, count: i32): i32 {
  found = 0;
  for (let index = from; index < count; index++)
    if (!expandOne(block + <usize>index * rowSize, index, count)) return index;
  return count;
}

function expandOne(row: usize, index: i32, count: i32): bool {
  const end = lastReader;
  let waiting = 0;
  let steps = 0;
  for (let reader = firstReader, at = index; reader < end; reader++, at += count) {
    let answer = <usize>wordAt(answers, at);
    if (answer === 0) {
      answer = answerTo(reader, row);
      store<u32>(answers + ((<usize>at) << 2), <u32>answer);
    }
    waiting += load<i32>(answer);
    steps += load<i32>(answer + 8);
  }
  const more = others === 0 ? 0 : load<i32>(others + ((<usize>index) << 2));
  if (found + steps + more > mostFound) return false;
  const faults = get(row + FINGERPRINT);
  const room = mostInFlight - waiting;
  let holding = <usize>wordAt(conditions, faults * (mostRoom + 1) + min(room, mostRoom));
  if (holding === 0) holding = enable(faults, room);
  let isAlive = 0;
  let number = 0;
  for (let reader = firstReader, at = index; reader < end; reader++, at += count) {
    const answer = <usize>wordAt(answers, at);
    let run = answer + HEADER;
    for (let left = load<i32>(answer + WORD); left > 0; left--, run += RUN) {
      const size = load<i32>(run + 4);
      const entry = wordAt(holding, load<i32>(run));
      number += size;
      // See `Conditions.entriesFor`.
      if (entry === -1) continue;
      if (entry < 0) {
        const bound = -2 - entry;
        isAlive |= bound;
        const cut = cuts + ((<usize>(bound >> 1)) << 3);
        store<f64>(cut, load<f64>(cut) + <f64>(size * counts));
        continue;
      }
      isAlive |= entry;
      store<i32>(run + 8, load<i32>(run + 8) + counts);
      transitions += <f64>(size * counts);
      const step = answer + <usize>load<u32>(run + 12);
      take(row, step, index, number - size, size, faults, entry >> 1);
    }
  }
  store<u8>(alive + <usize>index, <u8>(isAlive & 1));
  leavePlaces(index, more);
  return true;
}

function leavePlaces(index: i32, count: i32): void {
  for (const end = found + count; found < end; found++) {
    store<i32>(infos + <usize>found * INFO, index);
    store<u32>(infos + <usize>found * INFO + 4, 0);
  }
}

/** Adds the successors by some steps of the same run. */
function take(
  row: usize,
  first: usize,
  index: i32,
  firstNumber: i32,
  count: i32,
  faults: i32,
  faultsAfter: i32,
): void {
  let base = v128.load(row);
  if (faultsAfter !== faults)
    base = i64x2.add(
      base,
      i64x2.sub(partOf(FINGERPRINT, faultsAfter), partOf(FINGERPRINT, faults)),
    );
  let step = first;
  let to = <usize>found;
  for (let number = firstNumber; number < firstNumber + count; number++, step += STEP) {
    const rest = <usize>load<u32>(step + FINGERPRINT);
    let key = i64x2.add(base, v128.load(step));
    if ((rest & 1) !== 0) key = i64x2.add(key, changeByReaders(row, rest - 1));
    const seen = recent + ((<usize>(<i32>i64x2.extract_lane(key, 1) & RECENT)) << 3);
    const low = i64x2.extract_lane(key, 0);
    const isSeen = <i32>(load<i64>(seen) === low) & filters;
    // Who asks for all successors need not add them to the set.
    if (filters !== 0) store<i64>(seen, low);
    v128.store(keys + to * FINGERPRINT, key);
    const info = infos + to * INFO;
    store<i32>(info, index);
    store<u32>(info + 4, <u32>rest);
    store<i32>(info + 8, faultsAfter);
    store<i32>(info + 12, number);
    // Without a branch, which the processor could not predict.
    to += <usize>(isSeen ^ 1);
  }
  found = <i32>to;
}

/** How the answers to the readers of a step change the key of a row. */
function changeByReaders(row: usize, rest: usize): v128 {
  let change = i64x2.splat(0);
  let reader = rest + REST + 8 * <usize>load<i32>(rest + 4);
  for (let left = load<i32>(rest + 8); left > 0; left--, reader += WORD)
    change = i64x2.add(change, v128.load(answerTo(load<i32>(reader), row)));
  return change;
}

/** Keeps only those successors whose numbers are in a list, in ascending order; and their rows, if `rows` is not 0. */
export function keep(numbers: usize, count: i32, rows: usize): void {
  for (let at = 0; at < count; at++) {
    const from = <usize>wordAt(numbers, at);
    const to = <usize>at;
    v128.store(keys + to * FINGERPRINT, v128.load(keys + from * FINGERPRINT));
    v128.store(infos + to * INFO, v128.load(infos + from * INFO));
    if (rows !== 0 && from !== to) memory.copy(rows + to * rowSize, rows + from * rowSize, rowSize);
  }
  found = count;
}

/** Makes the rows of all successors that were found here. */
export function make(block: usize, rows: usize): void {
  const size = rowSize;
  let row = rows;
  for (let one: usize = 0; one < <usize>found; one++, row += size) {
    const info = infos + one * INFO;
    const rest = <usize>load<u32>(info + 4) & ~1;
    if (rest === 0) continue;
    const before = block + <usize>load<i32>(info) * size;
    for (let at = FINGERPRINT; at < size; at += FINGERPRINT)
      v128.store(row + at, v128.load(before + at));
    v128.store(row, v128.load(keys + one * FINGERPRINT));
    set(row + FINGERPRINT, load<i32>(info + 8));
    const writes = load<i32>(rest + 4);
    write(row, rest + REST, writes);
    let reader = rest + REST + 8 * <usize>writes;
    for (let left = load<i32>(rest + 8); left > 0; left--, reader += WORD) {
      const answer = answerTo(load<i32>(reader), before);
      write(row, answer + FINGERPRINT + WORD, load<i32>(answer + FINGERPRINT));
    }
  }
}

/** Sets the keys of all successors, whose rows have changed. */
export function weighRows(rows: usize): void {
  let row = rows;
  for (let one: usize = 0; one < <usize>found; one++, row += rowSize) {
    sumUp(row);
    v128.store(keys + one * FINGERPRINT, v128.load(row));
  }
}

function write(row: usize, writes: usize, count: i32): void {
  for (let one = writes, left = count; left > 0; left--, one += 8)
    set(row + load<u32>(one), load<i32>(one + WORD));
}

/** Writes how each step of an answer changes the key of the row that it is for. */
export function weighSteps(answer: usize, row: usize): void {
  const runs = load<i32>(answer + WORD);
  let step = answer + HEADER + RUN * <usize>runs;
  for (let left = load<i32>(answer + 8); left > 0; left--, step += STEP) {
    const rest = <usize>load<u32>(step + FINGERPRINT) & ~1;
    v128.store(step, changeBy(rest + REST, load<i32>(rest + 4), row));
  }
}

/** The same for the answer to a reader of a step. */
export function weighWrites(answer: usize, row: usize): void {
  v128.store(answer, changeBy(answer + FINGERPRINT + WORD, load<i32>(answer + FINGERPRINT), row));
}
