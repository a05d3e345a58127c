/** Compares the browser's run of the explorer's path with recordings from Node.js, which the page embeds or asks its server for. */

import { useLayoutEffect, useState } from 'preact/hooks';
import { getOrCreate } from '../../../language/collections.ts';
import type { PageData } from '../page-data.ts';
import type { ExplorerPath } from '../path.ts';
import { findDeparture, type PathRecording, pathKey } from '../recording.ts';
import type { PathReplayer } from '../replayed-path.ts';

/** A recording, and the number of steps after which the browser departs from it, if it does. */
export interface Comparison {
  readonly recording: PathRecording;
  readonly departure: number | undefined;
}

/** The server's recordings, by their keys; undefined for a path of which it has none. */
const fetched = new Map<string, PathRecording | undefined>();

const comparisons = new Map<PathRecording, Comparison>();

export async function fetchRecording(key: string): Promise<void> {
  const response = fetch(`record?${key}`).then(
    (reply): Promise<PathRecording | null> => reply.json(),
  );
  fetched.set(key, (await response.catch(() => null)) ?? undefined);
}

/**
 * Returns the `mismatch` that forbids showing the browser's run of a path. A saved page cannot compare a path of the user's own, so any
 * mismatch in its spec forbids that. `isPending` holds until the path that the page has opened with is compared, and `isAwaited`
 * until the server has responded for the current one.
 * @param original the path with the steps that an edit has cut off, perhaps only in the browser
 */
export function useComparison(
  replayer: PathReplayer,
  { recordings, served }: PageData,
  path: ExplorerPath,
  original: ExplorerPath,
) {
  const keys = [...new Set([original, path].map(pathKey))];
  const recordingOf = (key: string) =>
    recordings.find((recording) => recording.key === key) ?? fetched.get(key);
  const missing = served ? keys.filter((key) => recordingOf(key) === undefined) : [];
  const [firstKeys] = useState(missing);
  const [, rerender] = useState<unknown>();
  useLayoutEffect(() => {
    if (missing.length > 0) void Promise.all(missing.map(fetchRecording)).then(rerender);
  }, [keys.join()]);
  const others = served ? [] : recordings.filter(({ trace }) => trace.spec === path.spec);
  const compare = (recording: PathRecording) =>
    getOrCreate(comparisons, recording, () => ({
      recording,
      departure: findDeparture(replayer, recording),
    }));
  const compared = keys.flatMap((key) => recordingOf(key) ?? others).map(compare);
  return {
    mismatch: compared.find(({ departure }) => departure !== undefined),
    isPending: firstKeys.some((key) => !fetched.has(key)),
    isRecorded: recordingOf(pathKey(path)) !== undefined,
    isAwaited: missing.some((key) => !fetched.has(key)),
  };
}
