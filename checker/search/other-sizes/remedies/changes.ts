/** Lists the changes to a spec that might let an unfinished search finish. */

import { groupBy } from '../../../language/collections.ts';
import { ignoringErrors } from '../../../language/errors.ts';
import { FORMER_NAMES } from '../../../language/former-names.ts';
import type { ModelInstance } from '../../../language/model/instance.ts';
import { UNLIMITED } from '../../../language/model/parameters.ts';
import { messagesInFlight } from '../../../language/property/bound.ts';
import { isLiveness } from '../../../language/property/property.ts';
import type { Configuration } from '../../../language/spec/configuration.ts';
import type { Spec } from '../../../language/spec/spec.ts';
import { chooseSearch } from '../../check.ts';
import { isSymbolic } from '../../engine/kind-traits.ts';
import type { CheckResult } from '../../engine/result.ts';
import { COPIES, isGrowing, type StatePart } from '../../engine/state-parts.ts';
import { classifySettings } from '../settings.ts';
import { boundsOn, type WrittenBound } from './written-bounds.ts';

/** Gives a value to a setting or, with `edit`, to something that only the source can change. */
export interface Change {
  readonly name: string;
  readonly value: number | string;
  /** What to do, and which assumption that changes. */
  readonly text: string;
  readonly edit?: { readonly code: string; readonly isBound?: true; apply(spec: Spec): Spec };
  /** Whether it changes which messages arrive, and so may cause a violation at any size. */
  readonly changesDelivery?: true;
  /** Whether the value is below the `least` of its dimension. */
  readonly isTooLow?: boolean;
  /** Whether a trial shows that the change applies to this model. */
  readonly applies?: (trial: CheckResult) => boolean;
}

/** One respect in which a spec can be made smaller. */
export interface Dimension {
  readonly current: number;
  /** The values to try instead, in ascending order. */
  readonly lower: readonly number[];
  /** The lowest value for a remedy. A single writer or value has no conflicts, even if it takes every action. */
  readonly least: number;
  readonly isFault?: boolean;
  changesFor(value: number): readonly Change[];
}

/** The dimensions to vary together, given the parts of the states of all unfinished searches so far. */
type Plan = (parts: readonly StatePart[]) => readonly Dimension[];

const LIMITS = [2, 3, 4, 6, 8, 12, 16, 32];

/** Halving keeps proportions, such as those of timeouts, or of a quorum to its cluster. Two of a kind are enough for a conflict. */
export const half = (value: number): number =>
  Number.isFinite(value) ? Math.max(2, Math.ceil(value / 2)) : 3;

/** The plans, in the order in which to try them. */
export function plansFor(spec: Spec, scope: Configuration): readonly Plan[] {
  const isOrdinary = scope.model.kind === 'protocol' && !hasSymbolicSearch(scope);
  const settings = lowerSettings(spec, scope, hasSymbolicSearch(scope));
  const counts = isOrdinary ? lowerCounts(spec, scope, settings) : [];
  // Everything that grows is bounded at once, because any one such part keeps the state space infinite.
  const edits: Plan = (parts) => [
    ...settings,
    ...counts,
    newLimit((limit) => boundsOn(parts, scope.model, limit).map(addBound)),
  ];
  const withMerging: Plan = (parts) => [...edits(parts), ...mergeCopies(spec, parts)];
  const withMessages: Plan = (parts) => [...edits(parts), newLimit(limitMessages)];
  const hasLiveness = scope.properties.some(({ kind }) => isLiveness(kind));
  const symmetries = [...byRole(scope.model)]
    .filter(([, all]) => all.length > 1 && !all[0]!.symmetric && !hasLiveness)
    .map(([role]) => () => [...settings, optional(declareSymmetry(role))]);
  const withAnyNetwork: Plan = () => [...lowerSettings(spec, scope, true), optional(ANY_NETWORK)];
  return [
    () => settings,
    ...symmetries,
    withMerging,
    ...(isOrdinary ? [withAnyNetwork, edits, withMessages] : []),
  ];
}

const hasSymbolicSearch = (scope: Configuration) => isSymbolic({ kind: chooseSearch(scope).name });

/** A change without sizes, which a climb makes at first and later tries to do without. */
const optional = (change: Change): Dimension => ({
  current: Infinity,
  lower: [half(Infinity)],
  least: 2,
  changesFor: () => [change],
});

export const only =
  (change: Change): Plan =>
  () => [optional(change)];

function newLimit(changesFor: Dimension['changesFor']): Dimension {
  return { current: Infinity, lower: LIMITS, least: 2, changesFor };
}

export const settingsOf = (changes: readonly Change[]) =>
  Object.fromEntries(changes.filter(({ edit }) => !edit).map(({ name, value }) => [name, value]));

function lowerSettings(
  spec: Spec,
  scope: Configuration,
  hasAnyNetwork: boolean,
): readonly Dimension[] {
  // The crashes already limit the restarts, and a process that cannot restart would break liveness.
  const fixed = hasAnyNetwork ? ['restart', 'loss', 'duplication'] : ['restart'];
  const text = 'Lower these settings. A bug that needs larger values will be missed.';
  return classifySettings(spec, [scope.parameters]).flatMap(({ name, kind }) => {
    const [parameter, setting] = [spec.parameters[name], scope.parameters[name]];
    const isFault = kind === 'fault budget';
    // A lower `maxSteps` saves states only by cutting tasks off before they end.
    const cutsTasksOff = spec.model.isAsync && name === FORMER_NAMES.maxSteps;
    if (parameter?.type !== 'integer' || (isFault && fixed.includes(name)) || cutsTasksOff)
      return [];
    const current = setting === UNLIMITED ? Infinity : Number(setting);
    const from = kind === 'bound' ? Math.max(1, parameter.from) : parameter.from;
    // A budget is part of the state, so a large one takes more states than an unlimited one.
    const values = setting === UNLIMITED ? [0, 1] : [from, 1, half(current), ...LIMITS];
    const least = isFault || (kind === 'process count' && keepsPeers(spec, scope, name)) ? 1 : 2;
    return {
      current,
      least,
      lower: values.filter((value) => from <= value && value < current).sort((a, b) => a - b),
      isFault,
      changesFor: (value) => [{ name, value, text, isTooLow: value < least }],
    };
  });
}

/** Whether no role shrinks to a single process if a setting is 1, as with 2f + 1 replicas. */
function keepsPeers({ model }: Spec, scope: Configuration, name: string): boolean {
  const roles = ignoringErrors(() => byRole(model.instantiate({ ...scope.parameters, [name]: 1 })));
  return [...byRole(scope.model)].every(
    ([role, { length }]) => (roles?.get(role)?.length ?? 0) >= Math.min(2, length),
  );
}

/** Reduces the roles whose counts no setting lowers. */
function lowerCounts(spec: Spec, scope: Configuration, settings: readonly Dimension[]) {
  const lowest = settingsOf(
    settings.flatMap((one) => one.lower.slice(0, 1).flatMap(one.changesFor)),
  );
  const smallest = ignoringErrors(() => spec.model.instantiate({ ...scope.parameters, ...lowest }));
  return [...byRole(scope.model)]
    .filter(([role, all]) => smallest && byRole(smallest).get(role)?.length === all.length)
    .map(([role, { length }]) => ({
      current: length,
      least: 2,
      lower: LIMITS.filter((count) => count < length),
      changesFor: (count: number) => [lowerCount(role, count)],
    }));
}

export const ANY_NETWORK: Change = {
  name: 'network',
  value: 'any',
  text: 'Allow any network, which often takes far fewer states. This assumes less: messages may be lost, duplicated and reordered without limit.',
  changesDelivery: true,
  applies: ({ properties }) => !properties.some(({ isSkipped }) => isSkipped),
};

const MERGE_MESSAGES: Change = {
  name: 'equalMessages',
  value: 'merged',
  text: 'Add equalMessages to the spec. A message that equals one in flight is no longer delivered twice.',
  changesDelivery: true,
  edit: {
    code: "equalMessages: 'merged',",
    apply: (spec) => ({ ...spec, choices: { ...spec.choices, equalMessages: 'merged' } }),
  },
};

function mergeCopies(spec: Spec, parts: readonly StatePart[]): readonly Dimension[] {
  const hasCopies = parts.some((part) => part.name === COPIES && isGrowing(part));
  return hasCopies && spec.choices.equalMessages !== 'merged' ? [optional(MERGE_MESSAGES)] : [];
}

function limitMessages(limit: number): readonly Change[] {
  const code = `messagesInFlight(${limit})`;
  return [addBound({ name: 'maxInFlight', code, bound: messagesInFlight(limit) })];
}

function addBound({ name, code, bound }: WrittenBound): Change {
  const parameter = { type: 'integer', default: bound.limit, from: 0, to: bound.limit } as const;
  const apply = (spec: Spec) => ({
    ...spec,
    bounds: { ...spec.bounds, [name]: bound },
    parameters: { ...spec.parameters, [name]: parameter },
  });
  return {
    name,
    value: bound.limit,
    text: "Add this to the spec's bounds, with its imports. Executions that exceed a bound are not checked.",
    edit: { code: `${name}: ${code},`, isBound: true, apply },
  };
}

const declareSymmetry = (role: string): Change => ({
  name: `symmetry of ${role}`,
  value: 'declared',
  text: `Add this next to the count of role ${role}. It assumes that its processes are interchangeable, which Holds tests.`,
  edit: {
    code: 'symmetric: true,',
    apply: (spec) =>
      withProcesses(spec, role, (all) => all.map((process) => ({ ...process, symmetric: true }))),
  },
  applies: ({ symmetry }) => symmetry !== false,
});

const lowerCount = (role: string, count: number): Change => ({
  name: `count of ${role}`,
  value: count,
  text: `Lower the count of role ${role} to ${count}. Larger systems are not checked.`,
  edit: {
    code: `count: ${count},`,
    apply: (spec) => withProcesses(spec, role, (all) => all.slice(0, count)),
  },
});

function withProcesses(spec: Spec, role: string, edit: (all: Processes) => Processes): Spec {
  const instantiate: Spec['model']['instantiate'] = (parameters) => {
    const model = spec.model.instantiate(parameters);
    const processes = [...byRole(model)].flatMap(([name, all]) =>
      name === role ? edit(all) : all,
    );
    return { ...model, processes };
  };
  return { ...spec, model: { ...spec.model, instantiate } };
}

type Processes = ModelInstance['processes'];

const byRole = ({ processes }: ModelInstance) => groupBy(processes, (one) => one.roleName);
