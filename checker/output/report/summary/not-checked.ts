/** Formats the lines above a verdict that say what it does not cover. */

import { escapeInvisible } from '../../../language/values/escape.ts';
import { WIDTH } from '../layout.ts';
import { pluralise } from '../numbers.ts';
import type { CheckReport, UntriedFaults } from '../outcome.ts';
import { headingCell, listLines } from './list-lines.ts';

export const notCheckedLines = (report: CheckReport): readonly string[] => [
  ...(report.untried ? untriedLines(report.untried) : []),
  ...listLines('left out', omissions(report), '; '),
];

/** The command is never wrapped, so that it can be copied. */
function untriedLines(untried: UntriedFaults): readonly string[] {
  const { faults, inDeepScopes, forSomeProperties, command, isCommandFailing } = untried;
  const named = faults.map((fault) => (inDeepScopes.includes(fault) ? `${fault} (--all)` : fault));
  const prefix = `${faults.length > 0 ? 'and ' : ''}for some properties: `;
  const partly = forSomeProperties.map((fault, index) => (index === 0 ? prefix + fault : fault));
  const lines = listLines('not tried', [...named, ...partly]);
  if (command === undefined) return lines;
  const advice = `${isCommandFailing ? 'this fails' : 'try'}: ${escapeInvisible(command)}`;
  const joined = `${lines.at(-1)}; ${advice}`;
  return joined.length <= WIDTH ? lines.with(-1, joined) : [...lines, headingCell('') + advice];
}

/** What a check without a violation has not searched. A variant must fail without the deep scopes. */
function omissions(report: CheckReport): readonly string[] {
  const { result, omittedScopes = [], violates, wideningOption } = report;
  const deep = violates === undefined && result.outcome !== 'violated' ? omittedScopes : [];
  return [
    deep.length > 0 && `${pluralise(deep.length, 'deep scope')} (try --all, or see --details)`,
    result.outcome === 'holds' && wideningOption && `larger configurations (try ${wideningOption})`,
  ].flatMap((text) => text || []);
}
