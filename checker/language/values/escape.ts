/**
 * Escapes the names and values of a model in output, so that they can neither hide text from the reader nor inject commands into CI logs.
 */

/**
 * The characters that a reader does not see, that change what is seen around them, or that XML cannot contain: control characters, line
 * breaks, marks for the direction of writing, halves of surrogate pairs, and code points that are no characters.
 */
const INVISIBLE =
  /[\p{Cc}\p{Cs}\p{Zl}\p{Zp}\p{Bidi_Control}\p{Noncharacter_Code_Point}\u00ad\u200b\u2060\ufeff]/gu;

const SHORT_ESCAPES: Readonly<Record<string, string>> = { '\n': '\\n', '\r': '\\r', '\t': '\\t' };

/** Replaces invisible characters with escapes such as `\u202e`. The escapes are those of JSON, so a line of JSON keeps its value. */
export const escapeInvisible = (text: string): string =>
  text.replaceAll(
    INVISIBLE,
    (character) => SHORT_ESCAPES[character] ?? character.split('').map(escape).join(''),
  );

const escape = (unit: string): string => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`;

/** Like `escapeInvisible`, but preserves line breaks. */
export const escapeInvisibleInLines = (text: string): string =>
  text.split('\n').map(escapeInvisible).join('\n');

/** Formats data as indented JSON with a final newline, with invisible characters escaped. */
export const formatJsonFile = (data: unknown): string =>
  `${escapeInvisibleInLines(JSON.stringify(data, null, 2))}\n`;

/** Escapes the workflow commands of GitHub Actions: `::` at the start of a line, and `##[` anywhere. JSON keeps its value. */
export const escapeWorkflowCommands = (text: string): string =>
  text.replaceAll(/^([^\S\n]*):(?=:)/gm, '$1\\u003a').replaceAll('##[', '#\\u0023[');
