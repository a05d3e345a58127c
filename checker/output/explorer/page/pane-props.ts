/** The props that the explorer passes to each of its panes. */

import type { Trace } from '../../../search/trace/trace.ts';
import type { PageData } from '../page-data.ts';
import type { Position } from '../position.ts';
import type { ReplayedWalk } from '../replayed-walk.ts';
import type { Walk } from '../walk.ts';

/** The path that the user has chosen (a walk), which is stored in the URL, and the function that changes it. */
export interface Navigation {
  readonly walk: Walk;
  readonly go: (walk: Walk) => void;
}

/** `position` is the state after the steps taken, whereas `trace` also has the steps that were undone. */
export interface PaneProps extends Navigation, ReplayedWalk {
  readonly data: PageData;
  readonly position: Position;
  readonly trace: Trace;
  /** Whether a counterexample or a witness of the property is known, or can be searched for. */
  readonly canFind: (property: string) => boolean;
  readonly find: (property: string) => void;
}
