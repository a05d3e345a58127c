// A memo table that reaches its limit is cleared. Results that repeat are soon computed again, and the others are not missed.

/** The nodes in the decision tree of one function. */
export const MAX_TREE_NODES = 2 ** 20;

/** The bytes of the kernel's table, for a state-machine model. That of a protocol grows only with its interned values. */
export const MAX_TABLE_BYTES = 2 ** 26;
