// The kernel works only on its linear memory, which JavaScript fills. It calls back into JavaScript on a memo miss.

export * from './expand';
export {
  bucketMask,
  buckets,
  findMisses,
  findResult,
  insertEntry,
  readSets,
  storeEntry,
} from './memo';
export { fingerprintRow, rowSize, slotSize, slotsEnd } from './rows';
export { firstRegion, fresh, grow, input, insert, lines, linesStart, regions } from './visited-set';
