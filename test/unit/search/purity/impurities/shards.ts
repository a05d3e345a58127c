/** Three shards that are copied row by row. Their many interleavings put the last step of a model beyond the first purity tests. */

export const UNCOPIED: readonly number[] = [0, 0, 0];

export const copyRow = <State extends { copied: readonly number[] }>(state: State, rows: number) =>
  state.copied.flatMap((count, shard) =>
    count < rows ? [{ ...state, copied: state.copied.with(shard, count + 1) }] : [],
  );

export const isCopied = ({ copied }: { copied: readonly number[] }, rows: number): boolean =>
  copied.every((count) => count === rows);
