import type { Entry, Reading } from './entries-in.ts';

/** An entry with its time: the number of its line, or its own if lines have several. */
export interface TimedEntry extends Entry {
  readonly at: number;
}

export function timed(entries: readonly Entry[]): readonly TimedEntry[] {
  const isAlone = new Set(entries.map(({ line }) => line)).size === entries.length;
  return entries.map((entry, index) => ({ ...entry, at: isAlone ? entry.line : index + 1 }));
}

/** The beginning and the end of a call. */
export interface PairedEntries {
  /** The same as `ended`, with time 0, if the file has no beginning. */
  readonly begun: TimedEntry;
  readonly ended?: TimedEntry;
}

/** The calls of the clients in a file. */
export function pairedEntries(
  entries: readonly TimedEntry[],
  reading: Reading,
): readonly PairedEntries[] {
  const calls: PairedEntries[] = [];
  const running = new Map<string, number>();
  const add = (entry: TimedEntry): void => {
    const client = String(entry.process);
    const at = running.get(client) ?? calls.length;
    const { begun } = calls[at] ?? {};
    if (entry.type !== 'invoke') {
      running.delete(client);
      calls[at] = { begun: begun ?? { ...entry, at: 0 }, ended: entry };
      return;
    }
    if (begun !== undefined)
      throw new Error(
        `process ${client} has not completed its operation from line ${begun.line}; concurrent processes need different names`,
      );
    running.set(client, at);
    calls.push({ begun: entry });
  };
  for (const entry of entries) if (entry.isClient) reading(entry.line, () => add(entry));
  return calls;
}
