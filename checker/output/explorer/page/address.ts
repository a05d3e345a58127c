/** Keeps the explorer's current path in the URL fragment, so that links and reloads preserve it, and the browser's Back undoes a choice. */

import { useEffect, useLayoutEffect, useMemo, useState } from 'preact/hooks';
import { ignoringErrors } from '../../../language/errors.ts';
import {
  linkFromText,
  linkToText,
  type NamedPath,
  renumberPath,
  withNames,
} from '../named-path.ts';
import { type ExplorerPath, pathToText, stepTo } from '../path.ts';
import type { PathReplayer } from '../replayed-path.ts';
import { session } from './session.ts';

const UNNAMED =
  'This link has only the numbers of its steps. If the model has changed, they may select other steps.';

/**
 * Returns the path of the link in the current model, a `notice` if it may differ from the original, and the setter. An edit of the model
 * leaves the link as it is, so undoing the edit brings lost steps back. `original` is the path with those steps.
 */
export function usePathInUrl(replayer: PathReplayer, start: ExplorerPath) {
  const [address, setAddress] = useState(location.hash);
  useEffect(() => {
    const onChange = () => setAddress(location.hash);
    addEventListener('hashchange', onChange);
    return () => removeEventListener('hashchange', onChange);
  }, []);
  const startText = useMemo(() => {
    // The server has no steps for a saved trace once an edit has broken one of them.
    if (start.choices.length > 0) session.start = linkTo(replayer, start);
    return session.start ?? linkTo(replayer, start);
  }, []);
  const parse = (text: string) => linkFromText(text, session.descriptions);
  const inUrl = parse(address.slice(1));
  const link = inUrl.path.spec === '' ? parse(startText) : inUrl;
  const isNamed = link.steps.length > 0;
  const resolved = useMemo(() => resolve(replayer, link), [linkToText(withTaken(link, 0))]);
  const path = stepTo(resolved.path, link.path.taken);
  useLayoutEffect(() => {
    // With names, its steps survive the next edit.
    if (link === inUrl && !isNamed) history.replaceState(null, '', `#${linkTo(replayer, path)}`);
  }, [address]);
  const setPath = (next: ExplorerPath) => {
    // Moving along the same path changes only the number of steps taken, and adds no entry to the browser's history.
    if (isSamePath(next, path)) location.replace(`#${linkToText(withTaken(link, next.taken))}`);
    else location.hash = linkTo(replayer, next);
    setAddress(location.hash);
  };
  const original = path.choices.length < link.path.choices.length ? link.path : path;
  return { path, original, notice: resolved.problem, setPath };
}

/** An invalid model may throw here and in `linkTo`. The page must still open, and then shows the error itself. */
function resolve(replayer: PathReplayer, link: NamedPath) {
  const { path, steps } = link;
  if (steps.length === 0) return { path, problem: path.choices.length > 0 ? UNNAMED : undefined };
  return ignoringErrors(() => renumberPath(replayer, link)) ?? { path, problem: undefined };
}

/** The URL fragment for a path. The session keeps the descriptions of its steps, so that a notice can say which one was lost. */
function linkTo(replayer: PathReplayer, path: ExplorerPath): string {
  const link = ignoringErrors(() => withNames(replayer, path)) ?? { path, steps: [] };
  for (const { name, state, description = '' } of link.steps)
    session.descriptions[`${name}-${state}`] = description;
  return linkToText(link);
}

const withTaken = ({ path, steps }: NamedPath, taken: number): NamedPath => ({
  path: stepTo(path, taken),
  steps,
});

const isSamePath = (a: ExplorerPath, b: ExplorerPath): boolean =>
  pathToText({ ...a, taken: 0 }) === pathToText({ ...b, taken: 0 });
