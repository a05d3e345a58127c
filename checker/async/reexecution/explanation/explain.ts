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
import type { PropertyEvidence } from '../search/execution-state.ts';
import type { LoggedStep } from '../step-log.ts';
import { sourcesOf } from './call-sites.ts';
import { chooseMarks } from './marks.ts';

/** A longer reason does not list the tables that the property has read, but only their changes. */
const MAX_REASON_LENGTH = 100;

/** The annotations of a trace whose path has a step for each logged line: the tables to display, and a description of each step. */
export function explain(
  { initial, steps }: SearchPath,
  lines: readonly LoggedStep[],
  keys: NonNullable<Trace['primaryKeys']>,
  { reason, shortReason, tables = [] }: PropertyEvidence,
) {
  const tasks = lines.flatMap(({ lane }) => lane ?? []);
  const [first = {}, ...states] = [initial, ...steps.map(({ state }) => state)].map((state) =>
    keyedRows(state, keys),
  );
  const changes = states.map((state, index) =>
    rowChanges(states[index - 1] ?? first, state, tasks),
  );
  const columns = new Set(
    changes.flat().flatMap((change) => /\]\.([^.[ ]+)/.exec(change)?.[1] ?? []),
  );
  const { marks, focus } = chooseMarks(lines, changes, tables);
  const sources = sourcesOf(lines);
  const changesRead = rowChanges(first, states.at(-1) ?? first, tasks).filter((change) =>
    tables.includes(tableOf(change)),
  );
  const isLong =
    shortReason !== undefined && reason.length > MAX_REASON_LENGTH && changesRead.length > 0;
  return {
    reason: isLong ? `${shortReason} after ${limitChanges(4, changesRead).join(', ')}` : reason,
    focus: [...new Set([...focus, ...tables])],
    steps: steps.map(({ transition }, index) => {
      const { text = '', statement: { rows, footprint } = {} } = lines[index] ?? {};
      const description = rows
        ? text.replace(rows.text, () => rows.withNames(columns, footprint?.columns))
        : text;
      const [mark, source] = [marks.get(index + 1), sources[index]];
      return {
        transition: { ...transition, words: description },
        ...(mark && { mark }),
        ...(source && { source }),
      };
    }),
  };
}
