/** Says that `network: 'any'` has dropped the declared timing. A pass of an invariant carries over to that timing, but no execution does. */

import { joinNames } from '../../../language/values/format.ts';
import type { CheckResult } from '../../../search/engine/result.ts';
import { scopeNames, searchesOf } from '../scopes-section.ts';

export function droppedTimingRemarks(result: CheckResult): readonly string[] {
  const searches = searchesOf(result);
  const untimed = searches.filter(({ dropsTiming }) => dropsTiming);
  if (untimed.length === 0) return [];
  const where = untimed.length < searches.length ? ` in ${scopeNames(untimed)}` : '';
  const start = `With network=any, the declared timing was dropped${where}.`;
  const onlyUntimed = (status: 'violated' | 'reached') => {
    const namesIn = (some: readonly CheckResult[]) =>
      some.flatMap(({ properties }) =>
        properties.flatMap((one) => (one.status === status ? one.name : [])),
      );
    const others = namesIn(searches.filter(({ dropsTiming }) => !dropsTiming));
    return [...new Set(namesIn(untimed))].filter((name) => !others.includes(name));
  };
  if (result.outcome === 'violated') {
    const names = onlyUntimed('violated');
    const isSingle = result.properties.filter(({ status }) => status === 'violated').length === 1;
    const violation = isSingle ? 'this violation' : `the violation of ${quoted(names)}`;
    return [names.length === 0 ? start : `${start} It may rule out ${violation}.`];
  }
  const witnesses = onlyUntimed('reached');
  if (witnesses.length === 0) return [start];
  const counts = result.properties.some(
    ({ name, status }) => status === 'reached' && witnesses.includes(name),
  );
  const effect = counts ? 'which may rule that out' : 'which does not count for the other scopes';
  return [
    `${start} ${quoted(witnesses)} ${witnesses.length === 1 ? 'was' : 'were'} reached without that timing, ${effect}.`,
  ];
}

const quoted = (names: readonly string[]): string => joinNames(names.map((name) => `"${name}"`));
