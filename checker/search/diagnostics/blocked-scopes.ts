/** The warnings about searches that are complete only because their bounds have switched the model off. */

import type { Finding } from '../../language/findings/finding.ts';
import { reasonToAccept } from '../../language/spec/accept.ts';
import type { Configuration } from '../../language/spec/configuration.ts';
import { joinNames } from '../../language/values/format.ts';
import type { Blocking } from '../engine/blocking.ts';
import type { CheckResult } from '../engine/result.ts';
import { functionLocation } from '../reflection/function-location.ts';
import { functionsOf } from '../semantics/action-names.ts';
import { canBeBlocked } from '../verdict.ts';
import type { SearchedScopes } from './detector.ts';

export function blockingFindings({ configurations: scopes, results }: SearchedScopes): Finding[] {
  if (results.some(({ outcome }) => outcome === 'violated')) return [];
  const { spec, accept = {} } = scopes[0]!;
  const findings = results.flatMap(({ blocked }, index) =>
    blocked ? blockedScope(scopes[index]!, blocked) : [],
  );
  const unaccepted = findings.filter((finding) => reasonToAccept(accept, finding) === undefined);
  const cause = unaccepted.length === scopes.length ? ALL_BLOCKED : standstill(scopes, results);
  if (cause === undefined) return findings;
  const why = 'The check therefore does not count as a pass.';
  return [
    ...findings,
    { code: 'blocked-check', subject: spec, why, ...cause, explainsOthers: true },
  ];
}

const ALL_BLOCKED = {
  seen: 'Every scope that was searched is blocked.',
  remedy: 'Raise the bound, or accept blocked-scope if that is intended.',
};

function blockedScope(
  { spec, scope, model }: Configuration,
  { bound, limit, needed, steps }: Blocking,
): Finding {
  const parts = steps.map(({ role, action, message }) =>
    message === undefined
      ? `every "${action}" of role ${role}`
      : `every step that sends "${message}" (such as "${action}" of role ${role})`,
  );
  const first = steps[0]!;
  const fn = functionsOf(model).find(
    ({ role, name }) => role === first.role && name === first.action,
  )?.fn;
  return {
    code: 'blocked-scope',
    subject: scope ?? spec,
    location: fn && functionLocation(fn),
    seen: `${scope === undefined ? 'The' : `In scope '${scope}', the`} bound ${bound} ≤ ${limit} prunes ${joinNames(parts)}.`,
    why: 'Nothing that follows such a step was checked there.',
    remedy: `To make room for its messages, try --set ${bound}=${needed}.`,
    explainsOthers: true,
  };
}

/** Describes the bounds, of any kind, if they let no process take a step in any scope. */
function standstill(scopes: readonly Configuration[], results: readonly CheckResult[]) {
  const pruning = results.flatMap(({ limits }) => limits.filter(({ cut }) => cut > 0));
  if (pruning.length === 0 || !scopes.every((scope, index) => takesNoStep(scope, results[index])))
    return undefined;
  const names = [...new Set(pruning.map(({ name, limit }) => `${name} ≤ ${limit}`))];
  return {
    seen: `The model cannot take a single step within ${joinNames(names)}.`,
    remedy: `Raise the bound with --set ${pruning[0]!.name}=….`,
  };
}

/** Faults and the passing of time do not count as steps. */
function takesNoStep(scope: Configuration, result: CheckResult | undefined): boolean {
  if (result === undefined || scope.isLive || !canBeBlocked(result, scope)) return false;
  const isStep = (action: string) =>
    functionsOf(scope.model).some(
      ({ role, name }) => name === action && !(role && name === 'restart'),
    );
  return result.actions.every(({ name, taken }) => taken === 0 || !isStep(name));
}
