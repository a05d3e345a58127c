// @ts-check
/** Quotes the arguments of the commands that Holds prints, so that users can paste them. */

/**
 * On Windows, the result suits both cmd.exe and PowerShell, unless no quoting does: then it is PowerShell's.
 * @param {string} word
 * @param {boolean} isWindows
 */
export function quoteFor(word, isWindows) {
  if ((isWindows ? /^[\w./\\:=-]+$/ : /^[\w./:=@-]+$/).test(word)) return word;
  const isExpanded = isWindows ? /[$`"“”„]|%.*%|\\$/ : /[$`"\\!]/;
  if (!isExpanded.test(word)) return `"${word}"`;
  // PowerShell also takes typographic quotes for quotes.
  return `'${isWindows ? word.replaceAll(/['‘’‚‛]/g, '$&$&') : word.replaceAll("'", "'\\''")}'`;
}
