import type { Trace } from '../../../search/trace/trace.ts';
import type { PageData } from '../page-data.ts';
import type { Position } from '../position.ts';
import type { ReplayedWalk } from '../replayed-walk.ts';
import type { Walk } from '../walk.ts';

/** The walk in the address, and the function that changes it. */
export interface Navigation {
  readonly walk: Walk;
  readonly go: (walk: Walk) => void;
}

/** The properties of every pane. The position is that after the steps taken, and the trace has all steps. */
export interface View extends Navigation, ReplayedWalk {
  readonly data: PageData;
  readonly position: Position;
  readonly trace: Trace;
  /** Whether a walk to a violation or a witness is known, or can be searched. */
  readonly canFind: (property: string) => boolean;
  readonly find: (property: string) => void;
}
