// `--all`, `--mutate` and `--sweep` run many checks. They start them all at once, to keep every processor busy, but report in a fixed order.

/** Starts a job for each item. A rejection is not reported until the caller awaits that job. */
export function startAll<Item, Result>(
  items: readonly Item[],
  run: (item: Item) => Promise<Result>,
): readonly Promise<Result>[] {
  const jobs = items.map((item) => run(item));
  for (const job of jobs) job.catch(() => {});
  return jobs;
}

/**
 * Starts a job for each item, and yields the results in the order of the items. After an abort it waits for no further job.
 * @param run must submit its first search before it awaits anything, or that search waits behind those of all later items
 */
export function runBatch<Item, Result>(
  items: readonly Item[],
  run: (item: Item) => Promise<Result>,
  signal?: AbortSignal,
): AsyncIterable<Result> {
  const jobs = startAll(items, run);
  return (async function* () {
    for (const job of jobs) if (!signal?.aborted) yield job;
  })();
}
