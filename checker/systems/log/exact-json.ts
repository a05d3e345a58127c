/** Parses the JSON in logs and histories without rounding large integers, such as 64-bit ids. */

/** Parses a number. An integer that JavaScript would round stays a string. */
export const exactNumber = (text: string): number | string =>
  /^-?\d+$/.test(text) && !Number.isSafeInteger(Number(text)) ? text : Number(text);

/** Parses JSON. A number for which `staysNumber` is false becomes a string. By default, numbers are as `exactNumber` reads them. */
export function exactJson(
  text: string,
  staysNumber = (token: string) => typeof exactNumber(token) === 'number',
): unknown {
  let isQuoted = false;
  const exact = text.replace(/\\.|"|-?\d[\d.eE+-]*/g, (token) => {
    if (token === '"') isQuoted = !isQuoted;
    return isQuoted || staysNumber(token) ? token : `"${token}"`;
  });
  return JSON.parse(exact);
}

/**
 * Parses a line of JSON. Also accepts one that a spreadsheet saved as a cell, `"{""node"":""a""}"`, and an element of an array,
 * `{"node":"a"},`.
 */
export function jsonLine(text: string): unknown {
  const [, cell] = /^\s*"(\{"".*\})"[\s,;]*$/.exec(text) ?? [];
  if (cell !== undefined) return exactJson(cell.replaceAll('""', '"'));
  const own = text.trim();
  if (own.endsWith(',')) return exactJson(own.slice(own.startsWith('[') ? 1 : 0, -1));
  return exactJson(own.startsWith('{') && own.endsWith(']') ? own.slice(0, -1) : own);
}
