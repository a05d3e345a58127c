import { ModelError, thrownMessage, UsageError } from '../../language/errors.ts';
import { type Entry, entriesOf } from './entries.ts';
import { jsonLine } from './exact-json.ts';
import type { LogMapping } from './mapping.ts';

/** The entries of some files, one file after the other; undefined for those that show nothing. */
export class LogLines implements Iterable<unknown> {
  readonly #parse: LogMapping['parse'];
  readonly #files: Readonly<Record<string, Iterable<string>>>;
  /** The files so far, how many entries come before each, and the places of those entries that are not simply its lines. */
  readonly #begun: { file: string; before: number; places: Map<number, string> }[] = [];
  readonly #cut: string[] = [];
  /** The places of lines that are neither JSON nor a part of it, such as a title. */
  readonly #others: string[] = [];

  constructor({ parse }: LogMapping, files: Readonly<Record<string, Iterable<string>>>) {
    this.#parse = parse;
    this.#files = files;
  }

  *[Symbol.iterator](): Generator<unknown> {
    let number = 0;
    for (const [file, lines] of Object.entries(this.#files)) {
      const [before, places] = [number, new Map<number, string>()];
      this.#begun.push({ file, before, places });
      for (const entry of entriesOf(lines, this.#parse === jsonLine)) {
        const { line, index } = entry;
        number++;
        if (index !== undefined) places.set(number, `${line} (entry ${index})`);
        else if (line !== number - before) places.set(number, `${line}`);
        yield this.#read(entry, number);
      }
    }
  }

  /** What a reader of the report must know of lines that were left out, or may have been cut. */
  get notes(): readonly string[] {
    const [first] = this.#others;
    return [
      ...(first === undefined
        ? []
        : [
            `Lines skipped because they are not JSON: ${this.#others.length}, starting at ${first}.`,
          ]),
      ...this.#cut,
    ];
  }

  /** The file and the line in it, for the number of an entry. */
  placeOf(number: number): string {
    const {
      file = '',
      before = 0,
      places,
    } = this.#begun.findLast((one) => one.before < number) ?? {};
    return `${file}:${places?.get(number) ?? number - before}`;
  }

  #read({ text, isLast }: Entry, number: number): unknown {
    if (text.trim() === '') return undefined;
    try {
      const line = this.#parse(text);
      if (isLast && !/[\])}"]\s*$/.test(text))
        this.#cut.push(
          `${this.placeOf(number)} is not terminated. If the file was truncated there, the verdict may be wrong.`,
        );
      return line;
    } catch (error) {
      if (error instanceof ModelError) throw error;
      if (this.#parse === jsonLine && !/[{}]/.test(text)) {
        // The brackets of a list show nothing.
        if (!/^\s*[[\]]\s*$/.test(text)) this.#others.push(this.placeOf(number));
        return undefined;
      }
      if (isLast) {
        this.#cut.push(
          `${this.placeOf(number)} is incomplete and was skipped. The complete line might change the verdict.`,
        );
        return undefined;
      }
      throw new UsageError(
        `${this.placeOf(number)} cannot be read: ${thrownMessage(error)}. If the lines are not JSON, give logOf a parser: parse: (text) => ….`,
      );
    }
  }
}
