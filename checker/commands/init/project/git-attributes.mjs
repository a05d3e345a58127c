// @ts-check
/** Marks traces and drawings as generated, so that GitHub collapses them in reviews. */

import { existsSync, lstatSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

const FILE = '.gitattributes';

const LINES = [
  '# Reviews collapse the traces and drawings of Holds, but show results.json and the pages of specs.',
  'counterexamples/*/** linguist-generated',
  'counterexamples/**/README.md -linguist-generated',
];

/**
 * The project's .gitattributes with these lines after its own bytes. The result is empty if the project has made its own choice, or if Git
 * cannot read the file either, as with a symbolic link or UTF-16.
 * @param {string} project
 * @returns {Map<string, Uint8Array>}
 */
export function planAttributes(project) {
  const path = join(project, FILE);
  if (lstatSync(path, { throwIfNoEntry: false })?.isFile() === false) return new Map();
  // Latin-1 preserves the bytes of any encoding.
  const text = existsSync(path) ? readFileSync(path, 'latin1') : '';
  if (text.includes('\0') || /^[^#\n]*counterexamples.*linguist-generated/m.test(text))
    return new Map();
  const newline = text.includes('\r\n') ? '\r\n' : '\n';
  const gap = text === '' ? '' : newline.repeat(text.endsWith('\n') ? 1 : 2);
  return new Map([[FILE, Buffer.from(text + gap + LINES.join(newline) + newline, 'latin1')]]);
}
