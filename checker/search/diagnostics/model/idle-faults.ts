/** Explains why a fault that has a budget never happened. A pass then claims a tolerance that was not tested, so it does not count. */

import type { Finding } from '../../../language/findings/finding.ts';
import { durableFields } from '../../../language/model/transform.ts';
import { whyImpossible } from '../../../language/spec/applicable-faults.ts';
import type { Configuration } from '../../../language/spec/configuration.ts';
import { FAULT_TABLE } from '../../../language/spec/fault-table.ts';
import { isAmong, type ProtocolFault } from '../../../language/spec/faults.ts';
import { joinNames } from '../../../language/values/format.ts';
import type { CheckResult } from '../../engine/result.ts';
import type { SearchedScopes } from '../detector.ts';

type Explanation = Partial<Finding>;

/** Adds to the warning that a fault was never taken. Undefined if it has no budget, like a restart that only `recover` expects. */
export function explainIdleFault(
  fault: ProtocolFault,
  { configurations, results }: Omit<SearchedScopes, 'combined'>,
): Explanation | undefined {
  const hasBudget = ({ environment }: Configuration) => environment.budget[fault] > 0;
  const scopes = configurations.filter(hasBudget);
  if (scopes.length === 0) return explainUnexposed(fault, configurations);
  const searches = results.filter((_, index) => hasBudget(configurations[index]!));
  const cause = explainImpossible(fault, scopes) ?? explainUnreached(fault, scopes, searches);
  return {
    seen: `The fault ${fault} has a budget, but never happened.`,
    voidsPass: !scopes.every((scope) => isExcused(fault, scope)),
    ...cause,
  };
}

/** The budgets of tasks on a network are parameters. Their faults are idle if the spec exposes no task to them. */
function explainUnexposed(
  fault: ProtocolFault,
  scopes: readonly Configuration[],
): Explanation | undefined {
  const { roles } = FAULT_TABLE[fault];
  const isUnexposed = ({ model, parameters, environment }: Configuration) =>
    model.kind === 'system' && parameters[fault] && roles && environment[roles].length === 0;
  if (!scopes.some(isUnexposed)) return undefined;
  return {
    seen: `The fault ${fault} has a budget, but never happened.`,
    remedy: `Add a task to ${roles}, or remove the budget.`,
    voidsPass: true,
  };
}

/** Whether the user's settings turn off something that the fault depends on. */
function isExcused(fault: ProtocolFault, { environment, set = {} }: Configuration): boolean {
  if (fault === 'late') return 'synchronous' in set && !environment.synchronous;
  const causes = fault === 'overtake' ? RECONNECTING : (FAULT_TABLE[fault].needs ?? []);
  return causes.some((cause) => cause in set && environment.budget[cause] === 0);
}

const RECONNECTING = ['disconnect', 'crash', 'restart'] as const;

/** The cause, if the declarations alone rule out the fault. */
function explainImpossible(
  fault: ProtocolFault,
  scopes: readonly Configuration[],
): Explanation | undefined {
  const { needs = [], revealedBy = [] } = FAULT_TABLE[fault];
  const missing = needs.filter((need) =>
    scopes.every(({ environment }) => environment.budget[need] === 0),
  );
  if (missing.length > 0) {
    const settings = [missing, revealedBy].flat().map((name) => `${name}=1`);
    return {
      why: `It needs a budget for ${joinNames(missing)} too, and no scope has both.`,
      remedy: `Also set ${settings.join()}.`,
    };
  }
  const reasons = scopes.map((scope) => whyImpossible(fault, scope));
  return reasons.every(Boolean)
    ? { why: `It cannot happen, because ${reasons[0]}.`, remedy: 'Otherwise, remove its budget.' }
    : undefined;
}

/** What the fault needs, and the bounds that may have kept it from happening. */
function explainUnreached(
  fault: ProtocolFault,
  scopes: readonly Configuration[],
  searches: readonly CheckResult[],
): Explanation {
  const own = fault === 'tornWrite' ? explainUntorn(scopes[0]!) : PRECONDITIONS[fault];
  const pruning = searches.flatMap(({ limits }) =>
    limits.flatMap(({ name, limit, cut }) => (cut > 0 ? `${name} ≤ ${limit}` : [])),
  );
  const capacities = scopes.flatMap(({ environment: { capacity } }) =>
    fault === 'duplication' && capacity < Infinity ? `capacity ≤ ${capacity}` : [],
  );
  const bounds = joinNames([...new Set([...pruning, ...capacities])], 'disjunction');
  if (bounds === '' || own?.code) return own ?? {};
  const why = `The bound ${bounds} may leave no room for it.`;
  return own
    ? { ...own, why: `${own.why} ${why}` }
    : { why, remedy: 'Raise that bound, or remove the budget.' };
}

const PRECONDITIONS: Readonly<Partial<Record<ProtocolFault, Explanation>>> = {
  disconnect: {
    seen: 'The fault disconnect never happened, because no message opened a connection.',
    why: 'A connection exists only after the first send of a kind that "connections" lists, so nothing that follows a break is tested.',
    remedy:
      "Send a first message in initial, as in step(state, send('server', { kind: 'hello' })).",
    explainsOthers: true,
  },
  late: {
    why: 'It needs a message that is in flight while a timer runs.',
    remedy: 'Start the timeout with the request, or remove the budget.',
  },
  overtake: {
    why: 'It needs unread messages on both an ended connection and a newer one from the same process.',
    remedy:
      'End a connection with close, disconnect=1, or crash=1,restart=1, and let the sender send again.',
  },
};

function explainUntorn({
  model,
  environment: { writeOrder, crashing },
}: Configuration): Explanation {
  const groups = Object.values(writeOrder).flat();
  if (groups.some((group) => Array.isArray(group) && group.length > 1))
    return {
      code: 'atomic-writes',
      seen: 'With the atomic writes in writeOrder, no step can be torn.',
      why: 'The result depends on that assumption.',
      remedy: 'A variant with writeOrder: {} shows whether it is needed.',
    };
  const singles = Object.entries(model.roles).flatMap(([name, role]) => {
    const fields = isAmong(name, crashing) ? durableFields(model, role, name) : [];
    return fields.length === 1 ? ` The only durable field of role ${name} is ${fields[0]}.` : [];
  });
  return {
    why: `It needs a step within the bounds that makes two separate durable writes, or writes and sends. A single field and recover are never torn.${singles.join('')}`,
    remedy:
      'Give each separately written value its own durable field, and move the writes of recover into an action. If no write can be torn, remove the budget.',
  };
}
