import { useEffect, useState } from 'preact/hooks';
import { type Walk, walkFromText, walkToText } from '../walk.ts';

/**
 * The walk in the address of the page, and a function that changes it. So links and reloads keep the walk, and the browser's back button
 * undoes a choice.
 */
export function useAddress(start: Walk): readonly [Walk, (walk: Walk) => void] {
  const [address, setAddress] = useState(location.hash);
  useEffect(() => {
    const heard = () => setAddress(location.hash);
    addEventListener('hashchange', heard);
    return () => removeEventListener('hashchange', heard);
  }, []);
  const walk = walkIn(address, start);
  const go = (next: Walk) => {
    const text = `#${walkToText(next)}`;
    // Steps back and forth on the same walk do not get entries in the browser's history.
    if (isSameWalk(next, walk)) location.replace(text);
    else location.hash = text;
    setAddress(location.hash);
  };
  return [walk, go];
}

export function walkIn(address: string, start: Walk): Walk {
  const given = walkFromText(address.slice(1));
  return given.spec === '' ? start : given;
}

export const isSameWalk = (one: Walk, other: Walk): boolean =>
  walkToText({ ...one, taken: 0 }) === walkToText({ ...other, taken: 0 });
