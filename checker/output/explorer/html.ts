/** Builds the self-contained HTML pages of `explore` and `--report`. */

import { escapeInvisible } from '../../language/values/escape.ts';
import { placeholders, redactSource } from '../../language/values/secrets.ts';
import type { PageData } from './page-data.ts';

/** The explorer's bundled script, which contains the models, and its style sheet. */
export interface Bundle {
  readonly script: string;
  readonly style: string;
}

const TITLE_END = ' · Holds</title>';

/**
 * The explorer as one page. Its security policy forbids requests to other machines. Where scripts are blocked, as in some CI artifact
 * viewers, it shows the headline, the report and the diagrams.
 */
export const explorerPage = (
  { script, style }: Bundle,
  data: PageData,
  diagrams: readonly string[] = [],
): string => `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; script-src 'unsafe-inline' 'unsafe-eval'; style-src 'unsafe-inline'; img-src data:; connect-src 'self'">
<title>${escapeHtml(data.start.spec)}${TITLE_END}
<link rel="icon" href="data:,">
<style>${style}</style>
<main>${data.report === undefined ? '' : reportWithoutScripts(data.report, diagrams)}</main>
<script type="application/json">${escapeInvisible(JSON.stringify({ ...data, environment: placeholders() })).replaceAll('<', '\\u003c')}</script>
<script>${redactSource(script).replaceAll('<!--', '\\x3c!--')}</script>
</html>
`;

/** A page that only shows a report and SVG diagrams, in the explorer's style. */
export const textPage = (
  style: string,
  title: string,
  text: string,
  diagrams: readonly string[] = [],
): string =>
  `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<title>${escapeHtml(title)}${TITLE_END}
<style>${style}</style>
${reportElement(text)}
${imageElements(diagrams)}</html>
`;

/** Whether the lines of a file are those of one of these pages. It reads no further than the title. */
export function isHoldsPage(lines: Iterable<string>): boolean {
  for (const line of lines)
    if (!/^<(!doctype|html|meta) /.test(line)) return line.endsWith(TITLE_END);
  return false;
}

const reportWithoutScripts = (
  { headline, text }: NonNullable<PageData['report']>,
  diagrams: readonly string[],
): string =>
  `<div class="document"><h1 class="message">Report: ${escapeHtml(headline)}</h1>
${reportElement(text)}
${imageElements(diagrams)}</div>`;

/** A diagram shrinks to the width of the window. The checkbox, or a click on the diagram, enlarges it without a script. */
export const diagramElement = (svg: string): string =>
  `<label class="diagram"><input type="checkbox">Full size<img alt="The diagram of the trace" src="data:image/svg+xml,${encodeURIComponent(svg)}"></label>\n`;

const imageElements = (diagrams: readonly string[]): string =>
  diagrams.map(diagramElement).join('');

const reportElement = (text: string): string =>
  `<pre class="report">${text.split('\n').map(escapeHtml).join('\n')}</pre>`;

const escapeHtml = (text: string): string =>
  escapeInvisible(text).replaceAll('&', '&amp;').replaceAll('<', '&lt;');
