/** Formats the changes to guarantees that `--all` finds. */

import type { Colours } from '../../text/colours.ts';
import { wrapAfter } from '../../text/layout.ts';
import { pluralise } from '../../text/numbers.ts';

/** A difference between a spec and `results.json` that may hide a bug. */
export interface GuaranteeChange {
  readonly spec: string;
  /** `changed`: Holds cannot tell in which direction. */
  readonly kind: 'removed' | 'weaker' | 'changed';
  /** The thing that was removed, or a phrase about the change. */
  readonly text: string;
  /** Something that was removed has no line. */
  readonly location: { readonly file: string; readonly line?: number } | undefined;
  /** Whether `--update` has recorded it. */
  readonly isAccepted?: boolean;
}

export const CHANGE_HEADINGS = {
  removed: 'Removed guarantees',
  weaker: 'Weaker guarantees',
  changed: 'Changed guarantees',
} as const;

/** The changes under their headings; empty if there are none. */
export const changeSections = (changes: readonly GuaranteeChange[], ansi: Colours): string =>
  Object.entries(CHANGE_HEADINGS)
    .map(([kind, heading]) => {
      const lines = changes.filter((change) => change.kind === kind).flatMap(changeLines);
      return lines.length === 0 ? '' : [ansi.bold(heading), ...lines, '\n'].join('\n');
    })
    .join('');

/** The sections for the changes that only the searches have revealed. They follow the checks. */
export function laterChanges(
  all: readonly GuaranteeChange[],
  shown: readonly GuaranteeChange[],
  ansi: Colours,
): string {
  const later = all.filter(
    ({ spec, text }) => !shown.some((one) => one.spec === spec && one.text === text),
  );
  return later.length === 0 ? '' : `\n${changeSections(later, ansi).trimEnd()}\n`;
}

function changeLines({ spec, text, location }: GuaranteeChange): readonly string[] {
  const place = location?.line === undefined ? '' : ` (${location.file}:${location.line})`;
  return wrapAfter(`  ${spec}: `, text + place);
}

/** The lines at the end of the report that count the changes. */
export const changeCounts = (changes: readonly GuaranteeChange[], ansi: Colours): string[] =>
  [true, false].flatMap((isAccepted) => {
    const { length } = changes.filter((change) => change.isAccepted === isAccepted);
    const text = `${pluralise(length, 'change')} to guarantees, listed above.`;
    return length === 0 ? [] : isAccepted ? `Accepted: ${text}` : ansi.red(`Not accepted: ${text}`);
  });
