/**
 * The inner loop of the search, in AssemblyScript: generates the successors of a block of states from memoised steps, and updates their
 * fingerprints incrementally. A state is a row of value ids (see `rows.ts`). A condition is a step's guard: what it requires of the
 * fault state (the fault counts and the partition) and of the headroom (the number of messages that still fit into the network).
 */

import { findResults, resultOf, wordAt } from './memo';
import { deltaOf, FINGERPRINT, fingerprintRow, get, rowSize, set, slotHash, WORD } from './rows';

// A step table is a memo table whose results are the steps from a state. Such a result consists of:
// - a header: the number of messages in flight, of runs, and of steps;
// - the runs (consecutive steps with one condition): the condition's id, the number of steps, the times taken, and the first step's offset;
// - the steps: the delta that each adds to the fingerprint, and the address of its payload.
//
// A payload holds the label, the numbers of writes and of effect tables, the writes, and the effect tables. An effect table is a memo table
// for writes that depend on other slots: its result is a delta, a count and the writes. Most payloads are read only if the step leads to a
// new state. Those with effect tables are needed for the fingerprint, so their address is tagged by setting its lowest bit.
const HEADER: usize = 12;
const RUN: usize = 16;
const STEP: usize = 20;
const PAYLOAD: usize = 12;

/** Evaluates all conditions for a fault state and the number of messages that still fit into the network. Returns the array's address. */
declare function evaluateConditions(faults: i32, headroom: i32): usize;

/** The range of step tables, and pointers to their results for the states of a block, grouped by table. */
export let firstStepTable: i32 = 0;
export let endStepTable: i32 = 0;
export let results: usize = 0;

/** The bound on messages in flight, the maximum that one step adds, and the evaluated conditions by fault state and headroom. */
export let maxInFlight: i32 = 0x40000000;
export let maxHeadroom: i32 = 0;
export let conditions: usize = 0;
/** The number of steps that each bound has pruned, and for each state of a block whether it has a step other than a fault. */
export let pruned: usize = 0;
export let alive: usize = 0;
/** For each state of a block, the number of successors that JavaScript fills in (their payload is 0). Null if the model has none. */
export let environmentCounts: usize = 0;

/**
 * The successors of a block: their fingerprints, and for each an info record with the index of its parent in the block, the address of the
 * step's payload, the new fault state, and the index of the step among its parent's steps.
 */
export let fingerprints: usize = 0;
export let infos: usize = 0;
export let found: i32 = 0;
export let capacity: i32 = 0;
const INFO: usize = 16;

/** A direct-mapped cache of the lower 64 bits of recently seen fingerprints, which saves look-ups in the visited set. */
export let recent: usize = 0;
const RECENT: i32 = (1 << 15) - 1;

export let transitions: f64 = 0;
/** Flags (0 or 1): whether steps are counted, and whether successors that hit in `recent` are dropped. */
export let isCounting: i32 = 1;
export let isFiltering: i32 = 1;

/** Looks up the memoised steps for a block of states. `expand` handles the misses. */
export function lookUp(block: usize, count: i32): void {
  for (let table = firstStepTable; table < endStepTable; table++)
    findResults(table, block, count, results + WORD * <usize>((table - firstStepTable) * count));
}

/**
 * Generates the successors of the states from index `from` on. `lookUp` must have been called for the block.
 * @returns the index of the first state whose successors did not fit, or `count`
 */
export function expand(block: usize, from: i32, count: i32): i32 {
  found = 0;
  for (let index = from; index < count; index++)
    if (!expandOne(block + <usize>index * rowSize, index, count)) return index;
  return count;
}

function expandOne(row: usize, index: i32, count: i32): bool {
  const end = endStepTable;
  let waiting = 0; // The number of messages in flight.
  let steps = 0;
  for (let table = firstStepTable, at = index; table < end; table++, at += count) {
    let result = <usize>wordAt(results, at);
    if (result === 0) {
      result = resultOf(table, row);
      store<u32>(results + ((<usize>at) << 2), <u32>result);
    }
    waiting += load<i32>(result);
    steps += load<i32>(result + 8);
  }
  const more = environmentCounts === 0 ? 0 : load<i32>(environmentCounts + ((<usize>index) << 2));
  if (found + steps + more > capacity) return false;
  const faults = get(row + FINGERPRINT);
  const headroom = maxInFlight - waiting;
  let evaluated = <usize>(
    wordAt(conditions, faults * (maxHeadroom + 1) + min(headroom, maxHeadroom))
  );
  if (evaluated === 0) evaluated = evaluateConditions(faults, headroom);
  let isAlive = 0;
  let stepIndex = 0;
  for (let table = firstStepTable, at = index; table < end; table++, at += count) {
    const result = <usize>wordAt(results, at);
    let run = result + HEADER;
    for (let left = load<i32>(result + WORD); left > 0; left--, run += RUN) {
      const size = load<i32>(run + 4);
      const entry = wordAt(evaluated, load<i32>(run));
      stepIndex += size;
      // See `StepGuards.entriesFor` for the encoding.
      if (entry === -1) continue;
      if (entry < 0) {
        const bound = -2 - entry;
        isAlive |= bound;
        const counter = pruned + ((<usize>(bound >> 1)) << 3);
        store<f64>(counter, load<f64>(counter) + <f64>(size * isCounting));
        continue;
      }
      isAlive |= entry;
      store<i32>(run + 8, load<i32>(run + 8) + isCounting);
      transitions += <f64>(size * isCounting);
      const step = result + <usize>load<u32>(run + 12);
      take(row, step, index, stepIndex - size, size, faults, entry >> 1);
    }
  }
  store<u8>(alive + <usize>index, <u8>(isAlive & 1));
  leaveGaps(index, more);
  return true;
}

function leaveGaps(index: i32, count: i32): void {
  for (const end = found + count; found < end; found++) {
    store<i32>(infos + <usize>found * INFO, index);
    store<u32>(infos + <usize>found * INFO + 4, 0);
  }
}

/** Appends the successors for the steps of one run. */
function take(
  row: usize,
  first: usize,
  index: i32,
  firstStepIndex: i32,
  count: i32,
  faults: i32,
  faultsAfter: i32,
): void {
  let base = v128.load(row);
  if (faultsAfter !== faults)
    base = i64x2.add(
      base,
      i64x2.sub(slotHash(FINGERPRINT, faultsAfter), slotHash(FINGERPRINT, faults)),
    );
  let step = first;
  let to = <usize>found;
  for (let nth = firstStepIndex; nth < firstStepIndex + count; nth++, step += STEP) {
    const payload = <usize>load<u32>(step + FINGERPRINT);
    let fingerprint = i64x2.add(base, v128.load(step));
    if ((payload & 1) !== 0) fingerprint = i64x2.add(fingerprint, effectDelta(row, payload - 1));
    const seen = recent + ((<usize>(<i32>i64x2.extract_lane(fingerprint, 1) & RECENT)) << 3);
    const low = i64x2.extract_lane(fingerprint, 0);
    const isSeen = <i32>(load<i64>(seen) === low) & isFiltering;
    // A caller that asks for all successors might not add them to the visited set, so they must stay out of the cache.
    if (isFiltering !== 0) store<i64>(seen, low);
    v128.store(fingerprints + to * FINGERPRINT, fingerprint);
    const info = infos + to * INFO;
    store<i32>(info, index);
    store<u32>(info + 4, <u32>payload);
    store<i32>(info + 8, faultsAfter);
    store<i32>(info + 12, nth);
    // A branch here would be unpredictable.
    to += <usize>(isSeen ^ 1);
  }
  found = <i32>to;
}

/** The delta that the effect tables of a step add to the fingerprint of a row. */
function effectDelta(row: usize, payload: usize): v128 {
  let delta = i64x2.splat(0);
  let table = payload + PAYLOAD + 8 * <usize>load<i32>(payload + 4);
  for (let left = load<i32>(payload + 8); left > 0; left--, table += WORD)
    delta = i64x2.add(delta, v128.load(resultOf(load<i32>(table), row)));
  return delta;
}

/** Keeps only the successors whose indices are listed, in ascending order. Also compacts their rows, unless `rows` is 0. */
export function keep(indices: usize, count: i32, rows: usize): void {
  for (let at = 0; at < count; at++) {
    const from = <usize>wordAt(indices, at);
    const to = <usize>at;
    v128.store(fingerprints + to * FINGERPRINT, v128.load(fingerprints + from * FINGERPRINT));
    v128.store(infos + to * INFO, v128.load(infos + from * INFO));
    if (rows !== 0 && from !== to) memory.copy(rows + to * rowSize, rows + from * rowSize, rowSize);
  }
  found = count;
}

/** Builds the rows of the successors, except those that JavaScript fills in. */
export function buildRows(block: usize, rows: usize): void {
  const size = rowSize;
  let row = rows;
  for (let one: usize = 0; one < <usize>found; one++, row += size) {
    const info = infos + one * INFO;
    const payload = <usize>load<u32>(info + 4) & ~1;
    if (payload === 0) continue;
    const before = block + <usize>load<i32>(info) * size;
    for (let at = FINGERPRINT; at < size; at += FINGERPRINT)
      v128.store(row + at, v128.load(before + at));
    v128.store(row, v128.load(fingerprints + one * FINGERPRINT));
    set(row + FINGERPRINT, load<i32>(info + 8));
    const writes = load<i32>(payload + 4);
    write(row, payload + PAYLOAD, writes);
    let table = payload + PAYLOAD + 8 * <usize>writes;
    for (let left = load<i32>(payload + 8); left > 0; left--, table += WORD) {
      const result = resultOf(load<i32>(table), before);
      write(row, result + FINGERPRINT + WORD, load<i32>(result + FINGERPRINT));
    }
  }
}

/** Recomputes the fingerprints of all successors after their rows have changed. */
export function fingerprintSuccessors(rows: usize): void {
  let row = rows;
  for (let one: usize = 0; one < <usize>found; one++, row += rowSize) {
    fingerprintRow(row);
    v128.store(fingerprints + one * FINGERPRINT, v128.load(row));
  }
}

function write(row: usize, writes: usize, count: i32): void {
  for (let entry = writes, left = count; left > 0; left--, entry += 8)
    set(row + load<u32>(entry), load<i32>(entry + WORD));
}

/** Fills in the fingerprint delta of each step in a step table's result for this row. */
export function fillStepDeltas(result: usize, row: usize): void {
  const runs = load<i32>(result + WORD);
  let step = result + HEADER + RUN * <usize>runs;
  for (let left = load<i32>(result + 8); left > 0; left--, step += STEP) {
    const payload = <usize>load<u32>(step + FINGERPRINT) & ~1;
    v128.store(step, deltaOf(payload + PAYLOAD, load<i32>(payload + 4), row));
  }
}

/** Fills in the fingerprint delta in an effect table's result for this row. */
export function fillEffectDelta(result: usize, row: usize): void {
  v128.store(result, deltaOf(result + FINGERPRINT + WORD, load<i32>(result + FINGERPRINT), row));
}
