/** Describes the calls of rules in which a variant differs from the original model. */

import { range } from '../../../language/collections.ts';
import type { OverriddenCall } from '../../../language/model/rules.ts';
import { jsonOfAnything, stringifyJson } from '../../../language/values/canonical.ts';
import { describeChanges } from '../../../language/values/describe-changes.ts';
import { formatJson } from '../../../language/values/format.ts';
import { decodeJson } from '../../../language/values/json.ts';
import { uniqueBy } from '../../../language/values/sort-by-key.ts';
import { unwrapFunction } from '../../../language/values/wrappers.ts';
import { probesOfModules } from '../../probes/instrumentation.ts';
import type { Transition } from '../../semantics/transition.ts';
import type { OverrideJson } from '../trace.ts';

/** The distinct calls of rules that a variant overrides, with both results. Short arguments follow the rule, with their names if its source is known. */
export function overrideJsons(all: readonly OverriddenCall[]): readonly OverrideJson[] {
  const jsons = all.map(({ rule, input, result, replacement, original }) => {
    const argumentJsons = input.map((argument) => jsonOfAnything(argument));
    const isShort =
      argumentJsons.length > 0 &&
      input.every((argument) => argument !== undefined) &&
      argumentJsons.every((json) => decodeJson(json).kind === 'scalar');
    const names = original ? parameterNamesOf(original, input.length) : [];
    const texts = argumentJsons.map((json, at) => [names[at] || [], formatJson(json)]);
    return {
      rule: isShort ? `${rule}(${texts.map((text) => text.flat().join(': ')).join(', ')})` : rule,
      answer: jsonOfAnything(result),
      instead: jsonOfAnything(replacement),
    };
  });
  return uniqueBy(jsons, (json) => stringifyJson(json));
}

const SUPPLIED_NAMES = new WeakMap<object, readonly string[]>();

/** Supplies the names of a rule's parameters in the explorer's browser, which has no probes. */
export const supplyParameterNames = (rule: object, names: readonly string[]): void =>
  void SUPPLIED_NAMES.set(unwrapFunction(rule), names);

/** The names of the first parameters of a rule. An unknown one is empty. */
export function parameterNamesOf(rule: object, count: number): readonly string[] {
  // A function begins with its probe.
  const id = Number(/\$holdsRan\((\d+)/.exec(String(rule))?.[1]);
  const probe = probesOfModules([id]).find((candidate) => candidate.id === id);
  return SUPPLIED_NAMES.get(rule) ?? range(0, count).map((at) => probe?.parameter(at) ?? '');
}

/**
 * Describes a rule's original result (`answer`) and the variant's (`instead`): `mayCommit returns true instead of false`, or for a crash
 * `votedFor server-1 is lost, but should be durable`.
 */
export function describeOverride(
  { rule, answer: original, instead: replacement }: OverrideJson,
  { kind }: Pick<Transition, 'kind'>,
): string {
  const [old, now] = [original, replacement].map(formatJson);
  const isLong = Math.max(old!.length, now!.length) > MAX_RESULT_LENGTH;
  if (kind === 'crash') return `${rule}${isLong ? '' : ` (${old})`} is lost, but should be durable`;
  return isLong
    ? `${rule} returns a different value: ${describeChanges(original, replacement).join(', ')}`
    : `${rule} returns ${now} instead of ${old}`;
}

const MAX_RESULT_LENGTH = 30;
