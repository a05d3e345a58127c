import { readdirSync, readFileSync } from 'node:fs';
import { join, sep } from 'node:path';

/** Everything in a folder, also in folders inside it. */
export const entriesIn = (folder: string): readonly string[] =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((name) =>
    join(folder, name).replaceAll(sep, '/'),
  );

export const sourcesIn = (folder: string): readonly string[] =>
  entriesIn(folder).filter((name) => /\.(tsx?|[cm]js)$/.test(name));

/** The code of a file, without comments; optionally without string literals, which could mislead. */
export function codeOf(file: string, keepsStrings: boolean): string {
  const code = readFileSync(file, 'utf8').replace(/\/\*[\s\S]*?\*\/|(?<!:)\/\/.*/g, '');
  return keepsStrings ? code : code.replace(/'(?:\\.|[^'\\\n])*'|`(?:\\.|[^`\\])*`/g, "''");
}
