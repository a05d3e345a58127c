// The exports of the kernel: the search's inner loop, written in AssemblyScript and compiled to `kernel.wasm`. It works only on its linear
// memory, which JavaScript fills, and calls back into JavaScript when a model function's result is not memoised yet.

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
export { fingerprintRow, rowSize, slotDescriptors, slotSize, slotsEnd } from './rows';
export * from './visited-set';
