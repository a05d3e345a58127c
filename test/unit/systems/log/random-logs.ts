/** Writes the logs of random executions of any protocol, plants errors in them, and tells whether a log is still an execution. */

import * as I from 'immutable';
import type { LogMapping, Spec } from '../../../../checker/index.ts';
import { fromKeys, mapValues } from '../../../../checker/language/collections.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { ProcessId } from '../../../../checker/language/values/process-id.ts';
import { isRising } from '../../../../checker/language/values/rising.ts';
import { logOf } from '../../../../checker/systems/log/mapping.ts';
import { validateLog } from '../../../../checker/systems/log/validate-log.ts';
import { writeLog } from '../../../../checker/systems/log/write.ts';

type Leaf = string | number | boolean | null;

/** A value as JSON that still tells maps from objects, and sets from lists. It shares no code with the comparison under test. */
type Tree =
  | { readonly type: 'leaf'; readonly value: Leaf }
  | { readonly type: 'list' | 'set'; readonly items: readonly Tree[] }
  | { readonly type: 'map' | 'object'; readonly fields: Readonly<Record<string, Tree>> };

function treeOf(value: unknown): Tree {
  if (value instanceof ProcessId) return { type: 'leaf', value: String(value) };
  if (typeof value !== 'object' || value === null || isRising(value))
    return { type: 'leaf', value: JSON.parse(JSON.stringify(value ?? null)) };
  if (I.isKeyed(value))
    return { type: 'map', fields: value.mapKeys(keyText).map(treeOf).toObject() };
  if (I.isCollection(value) || Array.isArray(value))
    return { type: I.isSet(value) ? 'set' : 'list', items: Array.from(value, treeOf) };
  const fields = I.isRecord(value) ? value.toObject() : { ...value };
  return { type: 'object', fields: mapValues(fields, treeOf) };
}

function keyText(key: unknown): string {
  const json = jsonOf(treeOf(key), true);
  return typeof json === 'string' ? json : JSON.stringify(json);
}

/** @param isSorted whether equal values get the same JSON. Otherwise sets are in descending order. */
function jsonOf(tree: Tree, isSorted: boolean): unknown {
  if (tree.type === 'leaf') return tree.value;
  if ('fields' in tree)
    return fromKeys(Object.keys(tree.fields).sort(), (name) =>
      jsonOf(tree.fields[name]!, isSorted),
    );
  const items = tree.items.map((item) => jsonOf(item, isSorted));
  if (tree.type === 'list') return items;
  const sorted = I.List(items).sortBy((item) => JSON.stringify(item));
  return (isSorted ? sorted : sorted.reverse()).toArray();
}

/** A state or a message, as a line has it. */
interface Logged {
  readonly value: Tree;
}

export interface Line {
  readonly receives?: Logged;
  readonly sends: readonly Logged[];
  readonly after: Logged;
}

export const ERRORS = ['changed value', 'dropped key', 'repeated element'] as const;
type ErrorKind = (typeof ERRORS)[number];

function changed(value: Leaf): Leaf {
  if (typeof value === 'boolean') return !value;
  if (typeof value !== 'string') return (value ?? 0) + 1;
  // Another process is a more likely value than a new string.
  return /-\d$/.test(value) ? value.replace(/\d$/, (n) => (n === '1' ? '2' : '1')) : `${value}!`;
}

/** Every tree that differs from this one by one error of a kind. */
function* withError(tree: Tree, kind: ErrorKind): Generator<Tree> {
  if (tree.type === 'leaf') {
    if (kind === 'changed value') yield { ...tree, value: changed(tree.value) };
  } else if ('fields' in tree) yield* withErrorInFields(tree, kind);
  else {
    const { items } = tree;
    for (const [index, item] of items.entries()) {
      // The repetition replaces its neighbour, if there is one, so that the length stays right.
      if (kind === 'repeated element')
        yield { ...tree, items: items.toSpliced(index + 1, 1, item) };
      for (const wrong of withError(item, kind)) yield { ...tree, items: items.with(index, wrong) };
    }
  }
}

function* withErrorInFields(tree: Extract<Tree, { fields: unknown }>, kind: ErrorKind) {
  for (const [name, child] of Object.entries(tree.fields)) {
    const { [name]: _, ...others } = tree.fields;
    if (kind === 'dropped key' && tree.type === 'map') yield { ...tree, fields: others };
    for (const wrong of withError(child, kind))
      yield { ...tree, fields: { ...others, [name]: wrong } };
  }
}

/** Every line that differs from this one by one error of a kind. */
export function linesWithError(line: Line, kind: ErrorKind): readonly Line[] {
  const wrong = (part?: Logged) =>
    part === undefined ? [] : Array.from(withError(part.value, kind), (value) => ({ value }));
  return [
    ...wrong(line.after).map((after) => ({ ...line, after })),
    ...wrong(line.receives).map((receives) => ({ ...line, receives })),
    ...line.sends.flatMap((sent, index) =>
      wrong(sent).map((other) => ({ ...line, sends: line.sends.with(index, other) })),
    ),
  ];
}

/** The logs of a spec, in which each line has the whole state of its process and whole messages. */
export function logsOf(spec: Spec) {
  const roles = Object.keys(Object(configure(spec, {}).model).roles);
  const mappingWith = (convert: (value: unknown) => unknown): LogMapping =>
    logOf(Object(spec.model), spec, {
      state: fromKeys(roles, () => (local: unknown) => ({ value: convert(local) })),
      message: (message, between) => ({ value: convert({ message, ...between }) }),
    });
  const validate = (
    mapping: LogMapping,
    lines: readonly Line[],
    print: (tree: Tree) => unknown,
  ) => {
    const printed = ({ value }: Logged) => ({ value: print(value) });
    const events = lines.map(({ receives, sends, after, ...line }) => ({
      ...line,
      before: undefined,
      receives: receives && printed(receives),
      sends: sends.map(printed),
      after: printed(after),
    }));
    return validateLog(mapping, events);
  };
  const textOf = (tree: Tree) => JSON.stringify(jsonOf(tree, true));
  const [asIs, asText] = [
    mappingWith((value) => value),
    mappingWith((value) => textOf(treeOf(value))),
  ];
  return {
    write: (steps: number, seed: number): readonly Line[] =>
      JSON.parse(JSON.stringify([...writeLog(mappingWith(treeOf), steps, seed)])),
    validate: (lines: readonly Line[]) => validate(asIs, lines, (tree) => jsonOf(tree, false)),
    /** The oracle compares whole states and messages as strings. */
    isExecution: (lines: readonly Line[]) =>
      validate(asText, lines, textOf).result.mismatches.length === 0,
  };
}
