/** The settings that add faults without being budgets: a second crash, the kinds of partition, and the drift of clocks. */

import type { Configuration } from '../../../language/spec/configuration.ts';
import { isAmong, type Partitions } from '../../../language/spec/faults.ts';
import type { SpecSettings } from '../../../language/spec/variant.ts';

interface FaultSetting {
  readonly noun: string;
  /** The settings that add it to a scope to which it applies. */
  readonly set: SpecSettings;
  appliesTo(scope: Configuration): boolean;
  isAllowedIn(scope: Configuration): boolean;
}

/** Without a budget for partitions, the report names only the fault itself. */
const hasPartitions = ({ environment }: Configuration): boolean => environment.budget.partition > 0;

function partitionKind(kind: Exclude<Partitions, 'both'>): FaultSetting {
  // Between two processes, a single link is the same as a symmetric partition.
  const kindsIn = ({ model, environment: { partitions } }: Configuration): readonly string[] => {
    if (partitions === 'both') return ['symmetric', 'one-way'];
    return [
      partitions === 'single-link' && model.processes.length === 2 ? 'symmetric' : partitions,
    ];
  };
  return {
    noun: `${kind} partitions`,
    // One of these two kinds alone would replace the other.
    set: { partitions: kind === 'single-link' ? kind : 'both' },
    appliesTo: (scope) =>
      hasPartitions(scope) && scope.model.processes.length >= (kind === 'single-link' ? 3 : 2),
    isAllowedIn: (scope) => hasPartitions(scope) && kindsIn(scope).includes(kind),
  };
}

/** Most bugs in recovery need it, because they damage what the next recovery reads. */
export const SECOND_CRASH = 'crash=2';

const rebootsIn = ({ environment: { budget } }: Configuration): number =>
  Math.min(budget.crash, budget.restart);

const secondCrash: FaultSetting = {
  noun: 'a second crash',
  set: { crash: 2, restart: 2 },
  appliesTo: (scope) =>
    rebootsIn(scope) > 0 &&
    scope.model.processes.some(
      ({ role, roleName }) => role.recover && isAmong(roleName, scope.environment.crashing),
    ),
  isAllowedIn: (scope) => rebootsIn(scope) > 1,
};

/** By the name that a detailed report lists. `network: 'any'` includes all but the second crash. */
export const FAULT_SETTINGS: ReadonlyMap<string, FaultSetting> = new Map([
  [SECOND_CRASH, secondCrash],
  ['partitions=symmetric', partitionKind('symmetric')],
  ['partitions=one-way', partitionKind('one-way')],
  ['partitions=single-link', partitionKind('single-link')],
  [
    'drift',
    {
      noun: 'clock drift',
      set: { drift: 1 },
      appliesTo: ({ model }) =>
        model.processes.some(
          ({ role: { clock, timers = {} } }) => clock || Object.keys(timers).length > 0,
        ),
      isAllowedIn: ({ environment }) => environment.drift > 0,
    },
  ],
]);
