/** Turns a history file into recorded calls for `holds history`, using the user's module to interpret its lines. */

import { ModelError, UsageError } from '../../language/errors.ts';
import { aFunction, optional, validateArguments } from '../../language/validators.ts';
import { isSame } from '../../search/linearizability/equality.ts';
import type { Call } from '../../search/linearizability/sequential-object.ts';
import { anObject, idOf, type RecordedCall, type SomeObject } from './called-object.ts';
import { type Entry, entriesIn, type HistoryLine, readingOf } from './entries-in.ts';
import { entriesBy, type ReadLine } from './own-lines.ts';
import { type PairedEntries, pairedEntries, timed } from './paired-entries.ts';
import { saysOk } from './real-answers.ts';
import { answerIn, callIn, isCall, withKeys } from './usual-lines.ts';

/** The exports of the user's module. */
export interface HistoryModule {
  readonly object: SomeObject;
  /** Parses a line in the system's own format; undefined if the line is irrelevant. */
  readonly line?: ReadLine;
  /** The call that a line invokes. Default: Jepsen's conventions for a register, and otherwise `{ kind: f, key, value }`. */
  readonly call?: (line: HistoryLine) => Call;
  /** The response in an `ok` or `fail` line; undefined in a `fail` line if the call had no effect. */
  readonly answer?: (line: HistoryLine) => unknown;
}

const EXPORTED = {
  object: anObject,
  line: optional(aFunction),
  call: optional(aFunction),
  answer: optional(aFunction),
};

/** @throws ModelError if the module's exports are missing or invalid */
export function historyModule(path: string, exported: object = {}): HistoryModule {
  const { object, line, call, answer }: Partial<Record<keyof HistoryModule, unknown>> = exported;
  if (object == null)
    throw new ModelError(
      `${path} must export a sequential specification named object, as in: export const object = register(0);`,
    );
  validateArguments(path, EXPORTED, { object, line, call, answer });
  return exported as HistoryModule;
}

/** The calls in a file. */
export interface FileHistory {
  /** Their times are line numbers, or entry numbers if a line has several entries. */
  readonly calls: readonly RecordedCall[];
  /** The entries that are not calls of a client, such as those of the nemesis. */
  readonly others: readonly Entry[];
  /** The last line, if a response in it may be truncated, and the time of that response if it was readable. */
  readonly cut: { readonly line: number; readonly time: number | undefined } | undefined;
}

/**
 * Reads the calls in a file.
 * @param lines the last one is empty, unless it was only partly written
 * @throws UsageError with the position and text of an unreadable line
 */
export function historyIn(
  file: string,
  lines: readonly string[],
  module: HistoryModule,
): FileHistory {
  const { entries: written, cut } = module.line
    ? entriesBy(module.line, file, lines)
    : entriesIn(file, lines);
  if (written.length === 0)
    throw new UsageError(
      `${file} contains no operations. Expected lines such as {"process": 1, "type": "invoke", "f": "write", "value": 3}. See docs/histories.md.`,
    );
  const { object, call = callIn, answer } = module;
  const entries = timed(module.call ? written : withKeys(written));
  const isKeyed = entries.some(({ key }) => key !== undefined) && ignoresKeys(module, entries);
  const reading = readingOf(file, lines);
  const begunBy = (entry: Entry): Call => {
    if (entry.type === 'invoke') return call(entry);
    throw new Error(
      `process ${entry.process} has no pending operation; it needs a preceding line of type invoke`,
    );
  };
  const callOf = ({ begun, ended }: PairedEntries): RecordedCall | readonly [] => {
    if (begun.type === 'info') return [];
    const { process, line, at: from, key } = begun;
    const made = reading(line, () => begunBy(begun));
    const one = { client: String(process), call: made, from, ...(isKeyed && { key }) };
    if (ended === undefined || ended.type === 'info') return one;
    const given = reading(ended.line, () =>
      answer ? answer(ended) : answerIn(ended, begun, saysOk(object, made)),
    );
    return ended.type === 'fail' && given === undefined
      ? []
      : { ...one, to: ended.at, answer: given };
  };
  const pairs = pairedEntries(entries, reading);
  const last = entries.findLast(({ line }) => line === cut);
  const isAnswer = cut !== undefined && (last === undefined || last.type === 'ok');
  return {
    calls: pairs.flatMap(callOf),
    others: [
      ...entries.filter(({ isClient }) => !isClient),
      ...pairs.flatMap(({ begun }) => (begun.type === 'info' ? begun : [])),
    ],
    cut: isAnswer ? { line: cut, time: last?.at } : undefined,
  };
}

/** Whether the keys in the lines name separate objects. That is so if the object, unlike a map, behaves the same for every key. */
function ignoresKeys({ object, call = callIn }: HistoryModule, entries: readonly Entry[]): boolean {
  if (object.key !== undefined) return false;
  const effectOf = (entry: Entry) => {
    const effect = object.apply(object.initial, call(entry), idOf(''));
    return effect && [...effect];
  };
  const begun = new Map(entries.filter(isCall).map((entry) => [entry.f, entry]));
  return [...begun.values()].every((entry) =>
    isSame(effectOf(entry), effectOf({ ...entry, key: 'another' })),
  );
}
