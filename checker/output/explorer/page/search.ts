/** Takes the explorer to a counterexample or a witness: one that the check has found, or else one that the server searches for. */

import { useLayoutEffect, useState } from 'preact/hooks';
import type { FindResponse, PageData } from '../page-data.ts';
import { type ExplorerPath, emptyPath, pathToText } from '../path.ts';
import { pathKey } from '../recording.ts';
import { fetchRecording } from './comparison.ts';
import type { Navigation } from './pane-props.ts';

/** Returns the `status` of the search too. A search is cancelled as soon as the user moves on, or starts another. */
export function useSearch({ found, served }: PageData, { path, navigate }: Navigation) {
  const [search, setSearch] = useState<{ readonly property: string }>();
  const [status, setStatus] = useState<string>();
  useLayoutEffect(() => setSearch(undefined), [pathToText(path)]);
  useLayoutEffect(() => {
    setStatus(search && `Searching: ${search.property} …`);
    if (search === undefined) return undefined;
    const controller = new AbortController();
    const { signal } = controller;
    void requestTrace({ ...emptyPath(path), shows: search.property }, signal).then((response) => {
      if (signal.aborted) return;
      setStatus('none' in response ? response.none : undefined);
      if ('found' in response) navigate(response.found);
    });
    return () => controller.abort();
  }, [search]);
  const known = found.filter(({ spec, variant }) => spec === path.spec && variant === path.variant);
  const knownPath = (property: string) => known.find(({ shows }) => shows === property);
  return {
    status,
    known: known.flatMap(({ shows }) => shows ?? []),
    canFind: (property: string) => served !== undefined || knownPath(property) !== undefined,
    find(property: string) {
      const cached = knownPath(property);
      if (cached === undefined) setSearch({ property });
      else navigate(cached);
    },
  };
}

/** Asks the server to search for a counterexample or witness of the property `path.shows`. */
async function requestTrace(path: ExplorerPath, signal: AbortSignal): Promise<FindResponse> {
  try {
    const response = await fetch(`find?${pathToText(path)}`, { signal });
    const result: FindResponse = await response.json();
    // The page must not show the browser's run of the trace before it has compared it.
    if ('found' in result) await fetchRecording(pathKey(result.found));
    return result;
  } catch {
    return { none: 'The search has ended without a result, because the explorer has stopped.' };
  }
}
