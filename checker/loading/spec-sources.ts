/** The result of `find-spec-sources.mjs`. All paths are absolute. */

/** What the bundler reads for one file of specs. */
export interface FileSources {
  /** The file, all that it imports except Holds, and the symbolic links that lead to the user's modules. */
  readonly files: readonly string[];
  /** The prefixes of the paths at which its imports are looked up. An empty one means that they may be anywhere. */
  readonly lookups: readonly string[];
  /** A module that may load files which the bundler does not report. */
  readonly dynamicModule: string | undefined;
}

/** What the bundler reads for a program. */
export interface SpecSources {
  /** By the paths under which the program imports the files of specs. */
  readonly byFile: ReadonlyMap<string, FileSources>;
  /** The compiler settings of the user's modules, and the files that those extend. */
  readonly tsconfigs: readonly string[];
  /** The folder checker/, if Holds runs in a clone. */
  readonly checker: string;
}
