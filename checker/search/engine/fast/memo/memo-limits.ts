// A memo table that reaches its limit is cleared. Results that repeat are soon computed again, and the others are not missed.

/** The maximum number of nodes in the decision tree of one function. */
export const MAX_TREE_NODES = 2 ** 20;

/** The maximum size of the kernel's memo table for a state-machine model. A protocol's table grows only with its interned values. */
export const MAX_TABLE_BYTES = 2 ** 26;
