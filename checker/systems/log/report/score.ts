import type { Colours } from '../../../output/report/colours.ts';
import { alignColumns } from '../../../output/report/details.ts';
import { clip, hanging, section, WIDTH } from '../../../output/report/layout.ts';
import { count } from '../../../output/report/numbers.ts';
import type { Compared } from '../../log/compare.ts';
import { comparison, TITLES } from './difference.ts';

/** How many kinds of differences the report lists, and how many fields of each. */
const MOST_FINDINGS = 3;
const MOST_FIELDS = 3;

/** The statistics sections of the trace validation report: the most frequent mismatches, and how often each kind of step matches. */
export function score({ explanation, source }: Compared, paint: Colours): readonly string[] {
  const { findings, tallies } = explanation;
  const total = findings.reduce((sum, one) => sum + one.count, 0);
  const shown = findings.slice(0, MOST_FINDINGS).flatMap(({ name, count: times, first }) => {
    const fields = comparison(first).slice(0, MOST_FIELDS);
    return [
      ...hanging(`  ${count(times)} × `, `${name}: ${TITLES[first.part]}`),
      ...fields.map((text) => clip(`      ${text}`, WIDTH)),
      `      first at ${source.placeOf(first.line)}`,
    ];
  });
  return [
    // A single difference is already described above.
    ...section('Most frequent mismatches', total > 1 ? shown : [], paint),
    ...section(
      'Matched steps',
      alignColumns(
        tallies.map(({ name, steps, explained }) => [
          name,
          explained < steps ? `${count(explained)} of ${count(steps)}` : count(steps),
        ]),
      ),
      paint,
    ),
  ];
}
