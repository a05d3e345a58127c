/** Shortens values and SQL statements for the one-line descriptions of steps in a trace. */

/** Puts a statement or a value on one line of limited length. */
export function clipped(text: string, most: number): string {
  const line = text.trim().replaceAll(/\s+/g, ' ');
  return line.length > most ? `${line.slice(0, most - 1).replace(/\p{Cs}$/u, '')}…` : line;
}

/** Prefixes the description of a step with the server request to which it belongs. */
export const inCall = (call: string, text: string): string =>
  call === '' ? text : `${call}: ${text}`;

const LONGEST_STATEMENT = 130;

/** Shortens a statement. Its outermost `WHERE` clause says which rows it is about, so the part before that gives way first. */
export function shortStatement(text: string): string {
  let [depth, least, where] = [0, Infinity, text.length];
  const tokens = text.length > LONGEST_STATEMENT ? text.matchAll(/'[^']*'|[()]| where /gi) : [];
  for (const { 0: token, index } of tokens) {
    depth += Number(token === '(') - Number(token === ')');
    if (token.startsWith(' ') && depth < least) [least, where] = [depth, index];
  }
  const clause = clipped(text.slice(where), LONGEST_STATEMENT);
  return `${clipped(text.slice(0, where), Math.max(50, LONGEST_STATEMENT - clause.length))} ${clause}`.trim();
}
