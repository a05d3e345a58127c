/** The props that the explorer passes to each of its panes. */

import type { Trace } from '../../../search/trace/trace.ts';
import type { PageData } from '../page-data.ts';
import type { ExplorerPath } from '../path.ts';
import type { ReplayedPath } from '../replayed-path.ts';
import type { StateNode } from '../state-node.ts';

/** The user's path through the state space, which is stored in the URL, and the function that changes it. */
export interface Navigation {
  readonly path: ExplorerPath;
  readonly navigate: (path: ExplorerPath) => void;
}

/** `node` is the state after the steps taken, whereas `trace` also has the steps that were undone. */
export interface PaneProps extends Navigation, ReplayedPath {
  readonly data: PageData;
  readonly node: StateNode;
  readonly trace: Trace;
  /** The properties of this spec and variant whose counterexamples or witnesses the check has found. */
  readonly known: readonly string[];
  /** Whether a counterexample or a witness of the property is known, or can be searched for. */
  readonly canFind: (property: string) => boolean;
  readonly find: (property: string) => void;
}
