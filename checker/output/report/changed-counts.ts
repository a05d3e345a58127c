/** Finds and formats the counts that differ from those in `results.json`. A search that has shrunk may no longer test anything. */

import type { CheckResult } from '../../search/engine/result.ts';
import type { Colours } from '../text/colours.ts';
import { wrapAfter } from '../text/layout.ts';
import { count } from '../text/numbers.ts';
import { type CheckReport, failureToShow, isAsDeclared, unitOf } from './outcome.ts';
import type { SpecResults } from './spec-results.ts';

/** The changed counts of a scope's search, or the changed length of a variant's counterexample. */
export interface CountChange {
  readonly spec: string;
  readonly scope?: string | undefined;
  readonly variant?: string;
  readonly counts: readonly Count[];
  /** Whether `--update` has recorded it, or it needs no update because such counts vary between versions of Holds. */
  readonly isAccepted?: boolean;
}

interface Count {
  readonly name: string;
  readonly before: number;
  readonly after: number;
}

/** Every complete search is compared, even that of a failed check: a count may explain an unreachable witness or an uncaught variant. */
export function changedCounts(
  report: CheckReport,
  saved: readonly SpecResults[],
): readonly CountChange[] {
  const { spec, variant, scopes = [report.result] } = report.result;
  const earlier = saved.find((results) => results.spec === spec);
  if (variant === undefined)
    return scopes.flatMap((search) => {
      const counts = search.complete ? changedSizes(search, earlier) : [];
      return counts.length > 0 ? { spec, scope: search.scope, counts } : [];
    });
  const before = earlier?.variants.find(({ name }) => name === variant)?.steps;
  const counts = ifChanged('steps', before, failureToShow(report)?.path?.steps.length);
  return isAsDeclared(report) && counts.length > 0 ? [{ spec, variant, counts }] : [];
}

/** The counts that are saved for each scope. */
export const COUNTS = ['states', 'transitions', 'depth', 'cells'] as const;

function changedSizes(search: CheckResult, earlier: SpecResults | undefined): readonly Count[] {
  const before = earlier?.scopes.find(({ name }) => name === (search.scope ?? null));
  return COUNTS.flatMap((field) =>
    ifChanged(field === 'states' ? `${unitOf(search)}s` : field, before?.[field], search[field]),
  );
}

const ifChanged = (name: string, before?: number | null, after?: number): readonly Count[] =>
  typeof before === 'number' && after !== undefined && before !== after
    ? [{ name, before, after }]
    : [];

/** `relay, scope 'lossy': states 73 → 4, depth 8 → 2` */
export function describeCountChange({ spec, scope, variant, counts }: CountChange): string {
  const subject = [spec, scope && `scope '${scope}'`, variant && `variant ${variant}`];
  const figures = counts.map((one) => `${one.name} ${count(one.before)} → ${count(one.after)}`);
  return `${subject.filter(Boolean).join(', ')}: ${figures.join(', ')}`;
}

/** The changes under their heading; empty if there are none. */
export function countSection(changes: readonly CountChange[], ansi: Colours): string {
  const lines = changes.flatMap((change) => wrapAfter('  ', describeCountChange(change)));
  return lines.length === 0 ? '' : ['', ansi.bold('Changed counts'), ...lines, ''].join('\n');
}
