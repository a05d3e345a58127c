import { useEffect, useState } from 'preact/hooks';
import { type Walk, walkFromText, walkToText } from '../walk.ts';

/**
 * A hook that stores the explorer's current path (its walk) in the URL fragment, so that links and reloads preserve it, and the browser's
 * back button undoes a choice. Returns the walk and its setter.
 */
export function useAddress(start: Walk): readonly [Walk, (walk: Walk) => void] {
  const [address, setAddress] = useState(location.hash);
  useEffect(() => {
    const onChange = () => setAddress(location.hash);
    addEventListener('hashchange', onChange);
    return () => removeEventListener('hashchange', onChange);
  }, []);
  const walk = walkFromHash(address, start);
  const go = (next: Walk) => {
    const hash = `#${walkToText(next)}`;
    // Moving along the same walk changes only its current step (`taken`), and adds no entry to the browser's history.
    if (isSameWalk(next, walk)) location.replace(hash);
    else location.hash = hash;
    setAddress(location.hash);
  };
  return [walk, go];
}

export function walkFromHash(address: string, start: Walk): Walk {
  const parsed = walkFromText(address.slice(1));
  return parsed.spec === '' ? start : parsed;
}

export const isSameWalk = (a: Walk, b: Walk): boolean =>
  walkToText({ ...a, taken: 0 }) === walkToText({ ...b, taken: 0 });
