import { useEffect, useState } from 'preact/hooks';
import { type ExplorerPath, pathFromText, pathToText } from '../walk.ts';

/**
 * A hook that stores the explorer's current path (its walk) in the URL fragment, so that links and reloads preserve it, and the browser's
 * back button undoes a choice. Returns the walk and its setter.
 */
export function useAddress(
  start: ExplorerPath,
): readonly [ExplorerPath, (walk: ExplorerPath) => void] {
  const [address, setAddress] = useState(location.hash);
  useEffect(() => {
    const onChange = () => setAddress(location.hash);
    addEventListener('hashchange', onChange);
    return () => removeEventListener('hashchange', onChange);
  }, []);
  const walk = walkFromHash(address, start);
  const go = (next: ExplorerPath) => {
    const hash = `#${pathToText(next)}`;
    // Moving along the same walk changes only its current step (`taken`), and adds no entry to the browser's history.
    if (isSameWalk(next, walk)) location.replace(hash);
    else location.hash = hash;
    setAddress(location.hash);
  };
  return [walk, go];
}

export function walkFromHash(address: string, start: ExplorerPath): ExplorerPath {
  const parsed = pathFromText(address.slice(1));
  return parsed.spec === '' ? start : parsed;
}

export const isSameWalk = (a: ExplorerPath, b: ExplorerPath): boolean =>
  pathToText({ ...a, taken: 0 }) === pathToText({ ...b, taken: 0 });
