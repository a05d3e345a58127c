// All that the loops know is in one memory, which JavaScript fills. It is called back where a step is not yet known.
export { findUnknown, memo, memoMask, place, readers, recall, remember } from './answers';
export {
  alive,
  answers,
  conditions,
  counts,
  cuts,
  expand,
  filters,
  firstReader,
  found,
  infos,
  keep,
  keys,
  lastReader,
  lookUp,
  make,
  mostFound,
  mostInFlight,
  mostRoom,
  others,
  recent,
  transitions,
  weighRows,
  weighSteps,
  weighWrites,
} from './expand';
export { firstRegion, fresh, grow, input, insert, lines, regions, table } from './key-set';
export { rowSize, slotSize, slotsEnd, sumUp } from './rows';
