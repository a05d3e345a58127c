/** Maps positions in one bundled module back to the user's source file, so that warnings can quote the code and name its line. */

import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { columnWithoutProbes, withoutProbes } from './coverage/probes.mjs';
import { expressionAt } from './coverage/source-text.mjs';
import { MappingReader } from './mappings.mjs';

/** The text of a file with its digest; undefined if it cannot be read. */
export function sourceAt(path) {
  try {
    const text = readFileSync(path, 'utf8');
    return { text, digest: createHash('sha1').update(text).digest('base64') };
  } catch {
    return undefined;
  }
}

/** A user's module in the running bundle. Its source map and source file are read lazily. */
export class UserModule {
  #entry;
  #instrumented;
  #code;
  #segments;
  #sources = new Map();

  /** @param entry the module's entry in the table that `finish-script.mjs` appends */
  constructor(script, entry) {
    this.#entry = entry;
    this.#instrumented = script.slice(entry.start, entry.end);
  }

  /** The code as the bundler wrote it, without probes. */
  get code() {
    this.#code ??= withoutProbes(this.#instrumented);
    return this.#code;
  }

  /** In ascending order, each with its `offset` and `row` in `code`, and with the `source`, `line` and `column` that it comes from. */
  get segments() {
    if (this.#segments !== undefined) return this.#segments;
    const { mappings, state, rows, sources } = this.#entry;
    const starts = lineStarts(this.code);
    const segments = [];
    new MappingReader(mappings, state).read(rows, (row, generatedColumn, index, line, column) => {
      const source = sources[index];
      const offset = starts[row] + generatedColumn;
      if (source) segments.push({ offset, row, generatedColumn, source, line: line + 1, column });
    });
    this.#segments = segments;
    return segments;
  }

  /** The file and line of a position in the instrumented code, counted from 0. */
  locate(row, column) {
    const bundledColumn = columnWithoutProbes(this.#instrumented.split('\n', row + 1)[row], column);
    const inRow = this.segments.filter((segment) => segment.row === row);
    const segment =
      inRow.findLast((candidate) => candidate.generatedColumn <= bundledColumn) ?? inRow[0];
    return segment && { file: segment.source.file, line: segment.line };
  }

  /** The source of a range of `code`; undefined if the bundler generated it. */
  spanOf(start, end) {
    const segments = this.segments.slice(this.#indexAt(start), this.#indexAt(end));
    const [first] = segments;
    if (first === undefined) return undefined;
    const last = segments.reduce((latest, segment) =>
      (segment.line - latest.line || segment.column - latest.column) > 0 ? segment : latest,
    );
    const source = this.#sourceOf(first);
    const offsetOf = ({ line, column }) => source.starts[line - 1] + column;
    const from = source && offsetOf(first);
    return {
      file: first.source.file,
      line: first.line,
      lastLine: last.line,
      isFirstInLine: source?.text.slice(from - first.column, from).trim() === '',
      docComment: () => source && finalDocComment(source.text.slice(0, from).trimEnd()),
      text: (isCallee) =>
        source
          ? expressionAt(source.text.slice(from), offsetOf(last) - from, isCallee)
          : this.code.slice(start, end).replaceAll(/\s+/g, ' '),
    };
  }

  /** The index of the first segment at or after an offset. */
  #indexAt(offset) {
    const index = this.segments.findIndex((segment) => segment.offset >= offset);
    return index < 0 ? this.segments.length : index;
  }

  /** The text of a segment's file; undefined if the file has changed since it was bundled. */
  #sourceOf({ source: { file, digest } }) {
    if (!this.#sources.has(file)) {
      const { text, digest: now } = sourceAt(file) ?? {};
      this.#sources.set(file, now === digest ? { text, starts: lineStarts(text) } : undefined);
    }
    return this.#sources.get(file);
  }
}

/** The text of the doc comment with which some code ends, in one line. */
function finalDocComment(code) {
  const start = code.lastIndexOf('/**');
  if (start < 0 || code.indexOf('*/', start) !== code.length - 2) return undefined;
  const comment = code.slice(start + 3, -2);
  return comment.replaceAll(/\s+(\* )?/g, ' ').trim();
}

const lineStarts = (text) => [
  0,
  ...Array.from(text.matchAll(/\r\n?|[\n\u2028\u2029]/g), (match) => match.index + match[0].length),
];
