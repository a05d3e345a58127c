/** The data that the command line sends to the explorer's browser page, embedded in the HTML or as responses of its server. */

import type { SourceLocation } from '../../language/findings/source-location.ts';
import type { ExplorerPath } from './path.ts';
import type { PathRecording } from './recording.ts';

/** The JSON that is embedded in the page, beside the bundled models and specs. */
export interface PageData {
  /** The path to show first, unless the URL contains one. */
  readonly start: ExplorerPath;
  /** The counterexamples and witnesses that a search has already found. */
  readonly found: readonly ExplorerPath[];
  /** What Node.js saw along `start` and along each of `found`. */
  readonly recordings: readonly PathRecording[];
  /** The report of the check, if the page is one. */
  readonly report?: Readonly<Record<'verdict' | 'headline' | 'text', string>> & {
    /** The result of each spec, with the worst first. */
    readonly specs: readonly SpecResult[];
    /** The names of the specs that the page may run. Its modules can export others too. */
    readonly runnable: readonly string[];
  };
  readonly sources: HandlerSources;
  /** The `placeholders` for `process.env`, which `explorerPage` adds. */
  readonly environment?: Readonly<Record<string, string | null>>;
  /** The server's status, if a server responds to `status` with a `Status`, to `find?PATH` with a `FindResponse`, and to `record?PATH` with a `PathRecording` or null. */
  readonly served?: Status;
}

/** The verdict on a spec, or on a module that could not be loaded, and what the page shows when the user chooses it. */
export interface SpecResult {
  readonly start: ExplorerPath;
  /** The verdict as reports write it, unless it is HOLDS. */
  readonly failure: string | undefined;
  /** Its section of the report. */
  readonly text: string;
  /** Whether the page opens on that section, because no trace explains the verdict. */
  readonly opensReport: boolean;
  /** What the page shows with the section, instead of the explorer, if it turns out not to have the spec. */
  readonly fallback?: { readonly reason: string; readonly diagrams: readonly string[] } | undefined;
}

/** The locations of handlers, by spec and name, and the contents of their files. */
export interface HandlerSources {
  readonly handlers: Readonly<Record<string, SourceLocation | null>>;
  readonly files: Readonly<Record<string, string | undefined>>;
  /** The locations of properties, by spec and name. */
  readonly properties?: Readonly<Record<string, SourceLocation | undefined>>;
  /** The names of the parameters of rules, by spec and rule. */
  readonly parameters?: Readonly<Record<string, readonly string[]>>;
}

/** The command's arguments (`subject`), a hash of the model (`version`), and any error from loading it. */
export interface Status {
  readonly subject: string;
  readonly version: number;
  readonly error: string | undefined;
}

/** The server's response to a search for a property: a counterexample or witness (`found`), or why there is none (`none`). */
export type FindResponse = { readonly found: ExplorerPath } | { readonly none: string };
