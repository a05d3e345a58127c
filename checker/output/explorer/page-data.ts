/** The data that the command line sends to the explorer's browser page, embedded in the HTML or as responses of its server. */

import type { SourceLocation } from '../../language/findings/source-location.ts';
import type { Walk } from './walk.ts';

/** The JSON that is embedded in the page, beside the bundled models and specs. */
export interface PageData {
  /** The trace to show first, unless the URL contains one. */
  readonly start: Walk;
  /** The counterexamples and witnesses that a search has already found. */
  readonly found: readonly Walk[];
  /** The report of the check, if the page is one. */
  readonly report?: { readonly headline: string; readonly text: string };
  readonly sources: HandlerSources;
  /** Present if a server responds to `status` with a `Status`, and to `find?WALK` with a `FindResponse`. */
  readonly served?: Status;
}

/** The locations of handlers, by spec and name, and the contents of their files. */
export interface HandlerSources {
  readonly handlers: Readonly<Record<string, SourceLocation | null>>;
  readonly files: Readonly<Record<string, string | undefined>>;
}

/** The arguments of the command, a hash of the model, and why the model cannot be loaded if it cannot. */
export interface Status {
  readonly subject: string;
  readonly version: number;
  readonly error: string | undefined;
}

/** The server's response to a search for a property: a counterexample or witness, or why there is none. */
export type FindResponse = { readonly found: Walk } | { readonly none: string };
