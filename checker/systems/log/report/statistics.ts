import { sumOf } from '../../../language/collections.ts';
import { alignColumns } from '../../../output/report/details.ts';
import type { Colours } from '../../../output/text/colours.ts';
import { clip, lineWidth, section, wrapAfter } from '../../../output/text/layout.ts';
import { count } from '../../../output/text/numbers.ts';
import type { ValidatedLog } from '../validate-log.ts';
import { describeMismatch, TITLES } from './mismatch.ts';

/** How many kinds of mismatches the report lists, and how many fields of each. */
const MAX_GROUPS = 3;
const MAX_FIELDS = 3;

/** The statistics in a trace validation report: the most frequent mismatches, and how often each step matches. */
export function formatStatistics(
  { result, source }: ValidatedLog,
  colours: Colours,
): readonly string[] {
  const { mismatchGroups, stepCounts } = result;
  const total = sumOf(mismatchGroups, (group) => group.count);
  const groupLines = mismatchGroups
    .slice(0, MAX_GROUPS)
    .flatMap(({ name, count: times, first }) => {
      const fields = describeMismatch(first).slice(0, MAX_FIELDS);
      return [
        ...wrapAfter(`  ${count(times)} × `, `${name}: ${TITLES[first.kind]}`),
        ...fields.map((text) => clip(`      ${text}`, lineWidth())),
        `      first at ${source.locationOf(first.line)}`,
      ];
    });
  return [
    // A single mismatch is already described above.
    ...section('Most frequent mismatches', total > 1 ? groupLines : [], colours),
    ...section(
      'Matched steps',
      alignColumns(
        stepCounts.map(({ name, steps, matched }) => [
          name,
          matched < steps ? `${count(matched)} of ${count(steps)}` : count(steps),
        ]),
      ),
      colours,
    ),
  ];
}
