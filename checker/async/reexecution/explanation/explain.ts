/**
 * Annotates a counterexample with real servers, so that a reader can find the race: it marks the decisive statements, and adds their source
 * lines.
 */

import {
  keyedRows,
  limitChanges,
  rowChanges,
  tableOf,
} from '../../../output/render/statements/rows.ts';
import type { SearchPath, Trace } from '../../../search/trace/trace.ts';
import type { Evidence } from '../search/evaluation.ts';
import type { Line } from '../step-log.ts';
import { marksOf } from './marks.ts';
import { sourcesOf } from './origins.ts';

/** A longer reason does not list the tables that the property has read, but only their changes. */
const LONGEST_REASON = 100;

/** The annotations of a trace whose path has a step for each logged line. */
export function explain(
  { initial, steps }: SearchPath,
  lines: readonly Line[],
  keys: NonNullable<Trace['primaryKeys']>,
  { reason, brief, tables = [] }: Evidence,
) {
  const tasks = lines.flatMap(({ lane }) => lane ?? []);
  const [first = {}, ...states] = [initial, ...steps.map(({ state }) => state)].map((state) =>
    keyedRows(state, keys),
  );
  const changes = states.map((state, at) => rowChanges(states[at - 1] ?? first, state, tasks));
  const columns = new Set(
    changes.flat().flatMap((change) => /\]\.([^.[ ]+)/.exec(change)?.[1] ?? []),
  );
  const { marks, focus } = marksOf(lines, changes, tables);
  const sources = sourcesOf(lines);
  const read = rowChanges(first, states.at(-1) ?? first, tasks).filter((one) =>
    tables.includes(tableOf(one)),
  );
  const isLong = brief !== undefined && reason.length > LONGEST_REASON && read.length > 0;
  return {
    reason: isLong ? `${brief} after ${limitChanges(4, read).join(', ')}` : reason,
    focus: [...new Set([...focus, ...tables])],
    steps: steps.map(({ transition }, at) => {
      const { text = '', statement: { rows, footprint } = {} } = lines[at] ?? {};
      const words = rows
        ? text.replace(rows.text, () => rows.named(columns, footprint?.columns))
        : text;
      const [mark, source] = [marks.get(at + 1), sources[at]];
      return {
        transition: { ...transition, words },
        ...(mark && { mark }),
        ...(source && { source }),
      };
    }),
  };
}
