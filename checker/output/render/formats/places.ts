/** Finds the source lines of a spec's properties and handlers by searching its files, so that CI annotations can point at them. */

import type { Transition } from '../../../search/semantics/transition.ts';

/** A line of a source file, or the file as a whole. */
export interface Place {
  readonly file: string;
  readonly line?: number;
}

/** Looks up source lines in a spec and its model. */
export interface Places {
  /** The line that names a property. */
  ofProperty(name: string): Place;
  /** The line of the action or handler that a step runs; the file of the spec if there is none, or it is not found. */
  ofStep(transition: Transition): Place;
}

interface Line extends Required<Place> {
  readonly text: string;
  /** The part of a role that the line is in: `actions`, `on` or `timers`. */
  readonly part: string | undefined;
}

/** Returns the contents of a file, or undefined if there is no such file. */
export type Read = (path: string) => string | undefined;

/** Creates a locator for a spec's file and the files that it imports. */
export function placesIn(file: string, read: Read): Places {
  const lines = linesOf(file, read);
  const placeOf = ([found, another]: readonly Line[]): Place =>
    found === undefined || another !== undefined
      ? { file }
      : { file: found.file, line: found.line };
  return {
    ofProperty: (name) => placeOf(lines.filter(({ text }) => text.includes(name)).slice(0, 1)),
    ofStep(transition) {
      const { part, name } = functionOf(transition);
      return placeOf(
        lines.filter(
          (line) =>
            DEFINED.exec(line.text)?.[1] === name && (part === undefined || line.part === part),
        ),
      );
    },
  };
}

/** The start of a function in an object: `ask: (client) =>`, `ask(client) {` or `ask: forEach(`. */
const DEFINED = /^\s+['"]?([\w-]+)['"]?(?:: .*[(>]|\(.*\{$)/;

const PART = /^\s+(actions|on|timers)\b.*[{(]$/;

const IMPORTED = /from '(\.[^']+)'/g;

/** The folder of the checker in its own repository, which is not searched. */
const OWN = 'checker/';

/** The function that a step runs: its name, and the part of a role that has it. */
function functionOf(transition: Transition): { readonly part?: string; readonly name?: string } {
  if ('action' in transition)
    return transition.kind === 'act'
      ? { part: 'actions', name: transition.action }
      : { name: transition.action };
  if (transition.kind === 'timer') return { part: 'timers', name: transition.timer };
  return transition.kind === 'deliver' ? { part: 'on', name: transition.message.kind } : {};
}

/** The lines of a file and of those that it imports. */
const linesOf = (file: string, read: Read): readonly Line[] =>
  sourcesOf(file, read).flatMap((source) => {
    let part: string | undefined;
    return source.text.split('\n').map((text, index) => {
      part = PART.exec(text)?.[1] ?? part;
      return { file: source.file, line: index + 1, text, part };
    });
  });

/** The contents of a file and of those that it imports, each file once. */
export function sourcesOf(
  file: string,
  read: Read,
  seen: Set<string> = new Set(),
): readonly { readonly file: string; readonly text: string }[] {
  if (seen.has(file) || file.startsWith(OWN)) return [];
  seen.add(file);
  const text = read(file) ?? '';
  const imported = [...text.matchAll(IMPORTED)].flatMap(([, path = '']) =>
    sourcesOf(new URL(path, `file:///${file}`).pathname.slice(1), read, seen),
  );
  return [{ file, text }, ...imported];
}
