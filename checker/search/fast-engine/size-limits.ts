/**
 * The tuning constants of the fast engine, gathered in one place so that tests can shrink them. The kernel is its WebAssembly inner loop, a
 * slot is an entry of a state vector, and a split collection has one slot per key.
 */

/** The maximum number of states in a block, which is the batch that the kernel expands at once. */
export const MAX_BLOCK = 2 ** 9;

/**
 * The sizes at which the engine evicts, regroups, grows and splits. They affect its speed and its memory, but never the result of a complete
 * search. Only tests change them, and only between searches, so that tiny models reach the code that large ones need.
 */
export const sizeLimits = {
  /** The maximum number of nodes in the decision tree of one function. A full tree is cleared, and results that repeat soon return. */
  treeNodes: 2 ** 20,
  /**
   * The maximum size of a state-machine model's memo table in the kernel, and of its cache of partial orbit hashes. A protocol's table
   * grows only with its interned values.
   */
  tableBytes: 2 ** 26,
  /** The size in bytes of the pieces in which the kernel's memory grows, and in which it reuses that of results. */
  chunkBytes: 2 ** 20,
  /** The number of entries that are always stored, even for a function whose inputs hardly ever repeat. */
  minEntries: 2 ** 14,
  /** The number of misses after which an action or invariant may be called without its memo table; see `Bypass`. */
  minMisses: 2 ** 10,
  /** The number of test calls after which direct calls may begin, even if the budget for testing every call is not spent. */
  testsBeforeDirectCalls: Infinity,
  /** The number of decoded values that are cached for each collection with one slot per key. */
  decodedCollections: 2 ** 12,
  /** The number of a protocol's local views that are always stored. A large search stores more. */
  localViews: 2 ** 15,
  /** The initial number of buckets of the kernel's memo table, a power of two. */
  buckets: 2 ** 12,
  /** Adjacent actions share a memo table as long as their slots have at most this many combinations of values. */
  combinations: 2 ** 14,
  /** Actions are regrouped after this many misses, and whenever that count doubles, because slots gain values over time. */
  firstGrouping: 2 ** 8,
  /** The maximum number of states that are expanded at once, up to `MAX_BLOCK`. */
  block: MAX_BLOCK,
  /** The minimum number of states in a round of a breadth-first search. */
  minRound: 2 ** 9,
  /** The fewest states that a thread of a parallel search takes from another, and the time after which an idle one checks its limits. */
  minShare: 8,
  idleMilliseconds: 20,
  /** The cap on the measured cost of a stolen state. With 2, the division of the work does not depend on the clock. */
  maxStealCost: Infinity,
  /** The initial capacity of the buffer for the successors of a block. */
  successors: 2 ** 14,
  /** The number of ids that each byte of a narrow slot distinguishes. */
  idsPerByte: 2 ** 8,
  /** The share of its capacity at which a shard of the visited set grows. */
  shardLoad: 1,
  /** The size in bytes at which a shard is split, because one WebAssembly memory is limited to 4 GB. */
  shardBytes: 2 ** 30,
  /** The numbers of states at which a search considers splitting collections. Only counts decide, so that every run makes the same decision. */
  splitThresholds: [2_000, 16_000, 128_000],
  /** Testing a symmetry makes the states before a restart many times as costly, so a search with one also considers it at these. */
  earlySplitThresholds: [100, 400],
  /** The number of orbit fingerprints that are cached, a power of two. */
  recentOrbits: 2 ** 20,
  /** The minimum and maximum number of slots for one split collection. */
  minCapacity: 8,
  maxCapacity: 512,
};

export type SizeLimits = Readonly<typeof sizeLimits>;
