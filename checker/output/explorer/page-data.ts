import type { SourceLocation } from '../../language/findings/source-location.ts';
import type { Walk } from './walk.ts';

/** The data of the explorer's page, besides the modules of models and specs. */
export interface PageData {
  /** The first walk, unless the address of the page contains one. */
  readonly start: Walk;
  /** Walks that a search has found: each violates a property, or is a witness of one. */
  readonly found: readonly Walk[];
  /** The report of the check, if the page is one. */
  readonly report?: { readonly headline: string; readonly text: string };
  readonly sources: Sources;
  /** Present if a server answers `status` with a `Status`, and `find?WALK` with `Found`. */
  readonly served?: Status;
}

/** The locations of handlers, by spec and name, and the texts of the files that contain them. */
export interface Sources {
  readonly handlers: Readonly<Record<string, SourceLocation | null>>;
  readonly files: Readonly<Record<string, string | undefined>>;
}

/** The arguments of the command, a hash of the model, and why the model cannot be loaded if it cannot. */
export interface Status {
  readonly subject: string;
  readonly version: number;
  readonly error: string | undefined;
}

/** The result of a search for the property that a walk `shows`: a walk that decides it, or why there is none. */
export type Found = { readonly found: Walk } | { readonly none: string };
