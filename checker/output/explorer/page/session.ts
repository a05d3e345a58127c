/**
 * Keeps the explorer's view settings in `sessionStorage`, so that they survive the reload that follows a change to the
 * model.
 */

import { useState } from 'preact/hooks';

/** None of this is ever in a link or a file, so a watch expression runs only if it was typed in this tab. */
interface Session {
  watches: readonly string[];
  folded: Record<string, boolean>;
  /** The scale of the chart; `legible` fits it as far as its labels can still be read. */
  zoom: number | 'fit' | 'legible';
  /** The link to the saved trace that the explorer was started with. */
  start?: string;
  /** The descriptions of the steps in links, which have only their digests. */
  descriptions: Record<string, string>;
}

export const session: Session = { watches: [], folded: {}, zoom: 'legible', descriptions: {} };

/** Like `useState`, for a part of the session. */
export function useSession<Name extends keyof Session>(name: Name) {
  const [value, setValue] = useState(session[name]);
  session[name] = value;
  return [value, setValue] as const;
}

/** Restores the session. It is stored only when the page is left, so a watch expression that hangs the page does not come back. */
export function persistSession(key: string): void {
  Object.assign(session, JSON.parse(sessionStorage.getItem(key) ?? '{}'));
  sessionStorage.removeItem(key);
  addEventListener('pagehide', () => sessionStorage.setItem(key, JSON.stringify(session)));
}
