/**
 * Condenses a long trace against a real database to the statements that are marked as relevant (`mark`), by folding the others into summary
 * lines. These list only the changes to the tables in the trace's `focus`.
 */

import { formatLocation } from '../../../language/findings/source-location.ts';
import { formatAbbreviated } from '../../../language/values/abbreviate.ts';
import { describeTransitionEvent } from '../../../search/semantics/transition-text.ts';
import type { Trace, TraceStep } from '../../../search/trace/trace.ts';
import { clip } from '../../text/layout.ts';
import { limitChanges, rowChanges, tableOf, withKeyedRows } from './rows.ts';

/** One step, or consecutive steps of one task that are folded into one line. */
interface StatementEntry {
  /** Undefined if it is folded. */
  readonly number: number | undefined;
  /** Empty for the clock. */
  readonly task: string;
  readonly text: string;
  readonly changes: readonly string[];
  /** Why a marked step matters, and the source line that issued its statement. */
  readonly note: string | undefined;
}

/** A trace of up to this many steps fits on a screen. */
const MAX_UNFOLDED = 12;

/** The task that takes a step. */
const taskOf = ({ transition }: TraceStep): string =>
  transition.kind === 'action' ? String(transition.member ?? '') : '';

/** The entries to display. Unless `isWhole`, a long trace keeps only its marked steps. */
export function foldStatements(trace: Trace, isWhole = false): readonly StatementEntry[] {
  const { initial, steps, focus = [] } = withKeyedRows(trace);
  const tasks = steps.map(taskOf);
  const isFolded = !isWhole && steps.length > MAX_UNFOLDED && steps.some(({ mark }) => mark);
  const groups: (StatementEntry & { readonly step: TraceStep })[][] = [];
  let state = initial;
  for (const [index, step] of steps.entries()) {
    const { transition, changed, mark, source } = step;
    const changes = rowChanges(state, changed, tasks);
    state = { ...state, ...changed };
    const note = mark && source ? `${mark} (${formatLocation(source)})` : mark;
    const [task, text] = [taskOf(step), describeTransitionEvent(transition)];
    const last = groups.at(-1)?.[0];
    if (!isFolded || note || last?.note || last?.task !== task) groups.push([]);
    groups.at(-1)?.push({ number: index + 1, task, text, changes, note, step });
  }
  return groups.flatMap((group) => {
    const [first, last] = [group[0], group.at(-1)];
    if (first === undefined || last === undefined) return [];
    if (!isFolded || first.note)
      return { ...first, changes: limitChanges(isWhole ? Infinity : 6, first.changes) };
    const { result } = Object(last.step.changed[last.task]);
    const end = result === undefined ? '' : `, returns ${formatAbbreviated(result, 40)}`;
    const text =
      first === last
        ? `step ${first.number}: ${clip(first.text, 70)}`
        : `steps ${first.number}–${last.number}${end}`;
    const changes = group.flatMap(({ number, changes }) =>
      changes
        .filter((change) => focus.includes(tableOf(change)))
        .map((line) => `${line} (step ${number})`),
    );
    return { ...first, number: undefined, text: `… ${text}`, changes: limitChanges(3, changes) };
  });
}
