/** Pairs each invocation in a history file with its completion, which is the next entry of the same process. */

import type { Entry, Reading } from './entries-in.ts';

/** An entry with its logical time: its line number, or its entry number if lines have several entries. */
export interface TimedEntry extends Entry {
  readonly at: number;
}

export function timed(entries: readonly Entry[]): readonly TimedEntry[] {
  const isAlone = new Set(entries.map(({ line }) => line)).size === entries.length;
  return entries.map((entry, index) => ({ ...entry, at: isAlone ? entry.line : index + 1 }));
}

export interface PairedEntries {
  /** If the file has no invocation, this is the completion with time 0. */
  readonly begun: TimedEntry;
  readonly ended?: TimedEntry;
}

/** Pairs the entries of the clients, and skips all others. */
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
