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

/** What a module exports for `holds history`. */
export interface HistoryModule {
  readonly object: SomeObject;
  /** What a line of the system's own form says; undefined if it is about something else. */
  readonly line?: ReadLine;
  /** The call that a line begins. Default: as Jepsen logs the calls of a register, and `{ kind: f, key, value }`. */
  readonly call?: (line: HistoryLine) => Call;
  /** The answer in an `ok` or `fail` line; undefined in a `fail` line if the call had no effect. */
  readonly answer?: (line: HistoryLine) => unknown;
}

const EXPORTED = {
  object: anObject,
  line: optional(aFunction),
  call: optional(aFunction),
  answer: optional(aFunction),
};

/** @throws ModelError if a module does not export what it must */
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
  /** Their times are the numbers of the lines; those of the entries if a line has several. */
  readonly calls: readonly RecordedCall[];
  /** The lines about the servers, which are no calls of a client. */
  readonly others: readonly Entry[];
  /** The last line, if an answer in it may have been cut, with the time of this answer if it could be read. */
  readonly cut: { readonly line: number; readonly time: number | undefined } | undefined;
}

/**
 * Reads the calls in a file.
 * @param lines the last one is empty, unless it was written only in part
 * @throws UsageError with the place and the text of a line that cannot be read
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

/** Whether the keys of lines name separate objects: the object itself does the same whatever the key, unlike a map. */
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
