/** Reports which specs `--changed` checks, and why. */

import { addTo } from '../../language/collections.ts';
import type { Spec } from '../../language/spec/spec.ts';
import { escapeInvisible } from '../../language/values/escape.ts';
import { wrapAfter } from '../text/layout.ts';

/** The specs of a run, divided by whether a change may affect them. */
export interface ChangeSelection {
  readonly selected: readonly { readonly spec: string; readonly reason: string }[];
  readonly skipped: readonly string[];
}

/** @param reasons why each affected spec is checked, by its name */
export const changedSelectionOf = (
  specs: readonly Spec[],
  reasons: ReadonlyMap<string, string>,
): ChangeSelection => ({
  selected: specs.flatMap(({ name: spec }) => {
    const reason = reasons.get(spec);
    return reason === undefined ? [] : { spec, reason };
  }),
  skipped: specs.map(({ name }) => name).filter((name) => !reasons.has(name)),
});

/** One sentence for each reason, and one for the skipped specs; empty without `--changed`. */
export function selectionText(selection: ChangeSelection | undefined): string {
  if (selection === undefined) return '';
  const groups = new Map<string, string[]>();
  for (const { spec, reason } of selection.selected)
    addTo(groups, `Checked, because ${reason}`, spec);
  for (const spec of selection.skipped) addTo(groups, 'Skipped as unaffected', spec);
  const lines = [...groups].flatMap(([heading, specs]) => [
    ...wrapAfter('', escapeInvisible(`${heading}:`)),
    ...wrapAfter('  ', escapeInvisible(specs.join(', '))),
  ]);
  return [...lines, selection.selected.length > 0 ? '\n' : ''].join('\n');
}
