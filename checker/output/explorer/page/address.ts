import { useEffect, useState } from 'preact/hooks';
import { type ExplorerPath, pathFromText, pathToText } from '../path.ts';

/**
 * A hook that stores the explorer's current path in the URL fragment, so that links and reloads preserve it, and the browser's back button
 * undoes a choice. Returns the path and its setter.
 */
export function usePathInUrl(
  start: ExplorerPath,
): readonly [ExplorerPath, (path: ExplorerPath) => void] {
  const [address, setAddress] = useState(location.hash);
  useEffect(() => {
    const onChange = () => setAddress(location.hash);
    addEventListener('hashchange', onChange);
    return () => removeEventListener('hashchange', onChange);
  }, []);
  const path = pathFromHash(address, start);
  const navigate = (next: ExplorerPath) => {
    const hash = `#${pathToText(next)}`;
    // Moving along the same path changes only the number of steps taken, and adds no entry to the browser's history.
    if (isSamePath(next, path)) location.replace(hash);
    else location.hash = hash;
    setAddress(location.hash);
  };
  return [path, navigate];
}

export function pathFromHash(address: string, start: ExplorerPath): ExplorerPath {
  const parsed = pathFromText(address.slice(1));
  return parsed.spec === '' ? start : parsed;
}

export const isSamePath = (a: ExplorerPath, b: ExplorerPath): boolean =>
  pathToText({ ...a, taken: 0 }) === pathToText({ ...b, taken: 0 });
