/** `holds init --agents` puts instructions for coding assistants into a project's AGENTS.md. */

import { readFileSync } from 'node:fs';

/** The instructions for coding assistants that `holds init --agents` adds to a project. */
const PAGE = new URL('./agents-section.md', import.meta.url);

const BEGIN = '<!-- begin: written by holds init --agents -->';
const END = '<!-- end: holds -->';

/** A document for coding assistants with the section about Holds, which replaces that of another version. */
export function withAgentsSection(document) {
  const section = `${BEGIN}\n${readFileSync(PAGE, 'utf8').trim()}\n${END}`;
  const from = document.indexOf(BEGIN);
  const to = document.indexOf(END, from);
  if (from >= 0 && to >= 0)
    return document.slice(0, from) + section + document.slice(to + END.length);
  return `${document.trimEnd()}\n\n${section}\n`.trimStart();
}
