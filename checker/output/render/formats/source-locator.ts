/** Finds the source lines of a spec's properties and handlers by searching its files, so that CI annotations can point at them. */

import type { Transition } from '../../../search/semantics/transition.ts';

/** A line of a source file, or the file as a whole. */
export interface FileLocation {
  readonly file: string;
  readonly line?: number;
}

/** Looks up source lines in a spec and its model. */
export interface SourceLocator {
  /** The line that names a property. */
  ofProperty(name: string): FileLocation;
  /** The line of the action or handler that a step runs; the file of the spec if there is none, or it is not found. */
  ofStep(transition: Transition): FileLocation;
}

interface SourceLine extends Required<FileLocation> {
  readonly text: string;
  /** The section of a role that the line is in: `actions`, `on` or `timers`. */
  readonly section: string | undefined;
}

/** Returns the contents of a file, or undefined if there is no such file. */
export type ReadFile = (path: string) => string | undefined;

/** Creates a locator for a spec's file and the files that it imports. */
export function createLocator(file: string, read: ReadFile): SourceLocator {
  const lines = linesOf(file, read);
  const uniqueLocation = ([match, duplicate]: readonly SourceLine[]): FileLocation =>
    match === undefined || duplicate !== undefined
      ? { file }
      : { file: match.file, line: match.line };
  return {
    ofProperty: (name) =>
      uniqueLocation(lines.filter(({ text }) => text.includes(name)).slice(0, 1)),
    ofStep(transition) {
      const { section, name } = functionOf(transition);
      return uniqueLocation(
        lines.filter(
          (line) =>
            DEFINITION.exec(line.text)?.[1] === name &&
            (section === undefined || line.section === section),
        ),
      );
    },
  };
}

/** The start of a function in an object: `ask: (client) =>`, `ask(client) {` or `ask: forEach(`. */
const DEFINITION = /^\s+['"]?([\w-]+)['"]?(?:: .*[(>]|\(.*\{$)/;

const SECTION = /^\s+(actions|on|timers)\b.*[{(]$/;

const RELATIVE_IMPORT = /from '(\.[^']+)'/g;

/** The folder of the checker in its own repository, which is not searched. */
const CHECKER_FOLDER = 'checker/';

/** The function that a step runs: its name, and the section of a role that has it. */
function functionOf(transition: Transition): { readonly section?: string; readonly name?: string } {
  if ('action' in transition)
    return transition.kind === 'act'
      ? { section: 'actions', name: transition.action }
      : { name: transition.action };
  if (transition.kind === 'timer') return { section: 'timers', name: transition.timer };
  return transition.kind === 'deliver' ? { section: 'on', name: transition.message.kind } : {};
}

/** The lines of a file and of those that it imports. */
const linesOf = (file: string, read: ReadFile): readonly SourceLine[] =>
  readSources(file, read).flatMap((source) => {
    let section: string | undefined;
    return source.text.split('\n').map((text, index) => {
      section = SECTION.exec(text)?.[1] ?? section;
      return { file: source.file, line: index + 1, text, section };
    });
  });

/** The contents of a file and of those that it imports, each file once. */
export function readSources(
  file: string,
  read: ReadFile,
  visited: Set<string> = new Set(),
): readonly { readonly file: string; readonly text: string }[] {
  if (visited.has(file) || file.startsWith(CHECKER_FOLDER)) return [];
  visited.add(file);
  const text = read(file) ?? '';
  const imported = [...text.matchAll(RELATIVE_IMPORT)].flatMap(([, path = '']) =>
    readSources(new URL(path, `file:///${file}`).pathname.slice(1), read, visited),
  );
  return [{ file, text }, ...imported];
}
