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
 * viewers, it shows the report as text.
 */
export const explorerPage = ({ script, style }: Bundle, data: PageData): string => `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; script-src 'unsafe-inline' 'unsafe-eval'; style-src 'unsafe-inline'; img-src data:; connect-src 'self'">
<title>${escapeHtml(data.start.spec)}${TITLE_END}
<link rel="icon" href="data:,">
<style>${style}</style>
<main>${data.report === undefined ? '' : reportElement(data.report.text)}</main>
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
${diagrams.map((svg) => `<img alt="" src="data:image/svg+xml,${encodeURIComponent(svg)}">\n`).join('')}</html>
`;

/** Whether the lines of a file are those of one of these pages. It reads no further than the title. */
export function isHoldsPage(lines: Iterable<string>): boolean {
  for (const line of lines)
    if (!/^<(!doctype|html|meta) /.test(line)) return line.endsWith(TITLE_END);
  return false;
}

const reportElement = (text: string): string =>
  `<pre class="report">${text.split('\n').map(escapeHtml).join('\n')}</pre>`;

const escapeHtml = (text: string): string =>
  escapeInvisible(text).replaceAll('&', '&amp;').replaceAll('<', '&lt;');
