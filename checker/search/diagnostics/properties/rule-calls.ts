/** A rule that a property calls keeps its original definition in every variant. This file notices such calls, so that reports can say so. */

import type { Finding } from '../../../language/findings/finding.ts';
import { type Rule, withRuleListener } from '../../../language/model/rules.ts';
import { wrapProperty } from '../../../language/property/wrap-predicates.ts';
import type { Configuration } from '../../../language/spec/configuration.ts';
import { asWrapperOf } from '../../../language/values/wrappers.ts';

/** Wraps the properties. @param callers receives the name of a property that has called a rule, by the name of the rule */
export function watchRuleCalls(
  original: Configuration,
  callers: Map<string, string>,
): Configuration {
  const names = new Map(Object.entries(original.rules).map(([name, rule]) => [rule, name]));
  const properties = original.properties.map((property) => {
    const record = (rule: Rule) => names.has(rule) && callers.set(names.get(rule)!, property.name);
    return wrapProperty(property, (fn) =>
      asWrapperOf(fn, (...args) => withRuleListener(record, () => fn(...args))),
    );
  });
  return names.size === 0 ? original : { ...original, properties };
}

export const ruleInProperty = (rule: string, property: string): Finding => ({
  code: 'rule-in-property',
  subject: rule,
  property,
  seen: `"${property}" calls the rule ${rule}, but rules are not replaced inside properties.`,
  why: 'A variant or a mutant changes only the calls that the model makes.',
  remedy: 'Let the model call the rule, and let the property read the outcome from the state.',
});
