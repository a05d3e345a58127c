import { ModelError, thrownMessage, UsageError } from '../../language/errors.ts';
import { isDeeperThan, parseJsonLine } from '../../language/exact-json.ts';
import {
  DAMAGED_LINE,
  MAX_NESTING,
  type RawEntry,
  splitEntries,
  withoutColours,
} from './entries.ts';
import type { LogMapping } from './mapping.ts';

/** The default parser. A user's own parser gets the lines as they are. */
const parseUncoloured = (text: string): unknown => parseJsonLine(withoutColours(text));

/**
 * Streams the parsed entries of log files for trace validation, one file after another, and keeps the location of each for reports. Blank
 * and skipped lines yield undefined.
 */
export class LogLines implements Iterable<unknown> {
  readonly #parse: LogMapping['parse'];
  readonly #files: Readonly<Record<string, Iterable<string>>>;
  /** The files opened so far, the number of entries before each, and the locations of entries that are not simply one per line. */
  readonly #openedFiles: { file: string; before: number; locations: Map<number, string> }[] = [];
  readonly #truncationNotes: string[] = [];
  /** The locations of lines that are not JSON or part of it, such as a title. */
  readonly #nonJsonLines: string[] = [];

  constructor({ parse }: LogMapping, files: Readonly<Record<string, Iterable<string>>>) {
    this.#parse = parse === parseJsonLine ? parseUncoloured : parse;
    this.#files = files;
  }

  *[Symbol.iterator](): Generator<unknown> {
    let number = 0;
    for (const [file, lines] of Object.entries(this.#files)) {
      const [before, locations] = [number, new Map<number, string>()];
      this.#openedFiles.push({ file, before, locations });
      for (const entry of splitEntries(lines, this.#parse === parseUncoloured)) {
        const { line, index } = entry;
        number++;
        if (index !== undefined) locations.set(number, `${line} (entry ${index})`);
        else if (line !== number - before) locations.set(number, `${line}`);
        const parsed = this.#read(entry, number);
        if (entry.text.length > MAX_NESTING && isDeeperThan(parsed, MAX_NESTING))
          throw new UsageError(
            `${this.locationOf(number)} cannot be read: it is nested more than ${MAX_NESTING} levels deep.`,
          );
        yield parsed;
      }
    }
  }

  /** Notes for the report about lines that were skipped or may be truncated. */
  get notes(): readonly string[] {
    const [first] = this.#nonJsonLines;
    if (first === undefined) return [...this.#truncationNotes];
    const note = `Lines skipped because they are not JSON: ${this.#nonJsonLines.length}, starting at ${first}.`;
    return [note, ...this.#truncationNotes];
  }

  /** The file and the line in it, for the number of an entry. */
  locationOf(number: number): string {
    const opened = this.#openedFiles.findLast(({ before }) => before < number);
    const { file = '', before = 0, locations } = opened ?? {};
    return `${file}:${locations?.get(number) ?? number - before}`;
  }

  #read({ text, isLast }: RawEntry, number: number): unknown {
    if (text.trim() === '') return undefined;
    if (text === DAMAGED_LINE) return this.#skipIncomplete(number);
    try {
      const line = this.#parse(text);
      if (isLast && !/[\])}"]\s*$/.test(text))
        this.#truncationNotes.push(
          `${this.locationOf(number)} is not terminated. If the file was truncated there, the verdict may be wrong.`,
        );
      return line;
    } catch (error) {
      if (error instanceof ModelError) throw error;
      if (this.#parse === parseUncoloured && !/[{}]/.test(text)) {
        // The brackets of an array are not worth a note.
        if (!/^\s*[[\]]\s*$/.test(text)) this.#nonJsonLines.push(this.locationOf(number));
        return undefined;
      }
      if (isLast) return this.#skipIncomplete(number);
      throw new UsageError(
        `${this.locationOf(number)} cannot be read: ${thrownMessage(error)}. If the lines are not JSON, give logOf a parser: parse: (text) => ….`,
      );
    }
  }

  #skipIncomplete(number: number): undefined {
    this.#truncationNotes.push(
      `${this.locationOf(number)} is incomplete and was skipped. The complete line might change the verdict.`,
    );
  }
}
