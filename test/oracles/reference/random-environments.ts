import fc from 'fast-check';
import type { EnvironmentDefinition } from '../../../checker/language/spec/environment.ts';
import {
  type COMMON_FAULTS,
  type DiskFault,
  NO_FAULTS,
  PARTITIONS,
  type ProtocolFault,
} from '../../../checker/language/spec/faults.ts';
import {
  cases,
  type ProtocolTable,
  protocolTables,
  type RoleTable,
  sends,
  type TimingTable,
} from './protocol-tables.ts';
import type { Name } from './random-properties.ts';

/** Timers for a role. */
const timings: fc.Arbitrary<TimingTable> = fc.record({
  on: fc.record({ alarm: cases(4), nap: cases(4) }),
  initial: fc.constantFrom({}, { alarm: 1 }, { alarm: 2 }, { alarm: 1, nap: 1 }, { nap: 0 }),
  durable: fc.subarray(['alarm', 'nap'] as const),
  isWatched: fc.boolean(),
});

const alphabets = fc.array(sends, { minLength: 1, maxLength: 2 });

/** The features of the environment with which random protocols are tested, besides losses, duplications, crashes and restarts. */
export const FEATURES = [
  ...['partition', 'time', 'synchronous', 'pause', 'jump', 'late', 'byzantine', 'drift'],
  ...['merged messages', 'capacity', 'unlimited faults', 'connections'],
  'everything',
] as const;

/** The network settings of a feature. Other features only need budgets and clocks. */
const NETWORKS: { readonly [F in Feature]?: EnvironmentDefinition<Name> } = {
  'merged messages': { equalMessages: 'merged' },
  capacity: { network: 'fifo', capacity: 1, faults: { duplication: 1 } },
  connections: { connections: 'all', faults: { crash: 1, restart: 1 } },
  'unlimited faults': { faults: { loss: 'unlimited', crash: 'unlimited', restart: 'unlimited' } },
};

export type Feature = (typeof FEATURES)[number];

const maybeOnly = fc.constantFrom<{ readonly only?: readonly Name[] }>({}, { only: ['a'] });

/** Random environments in which a feature has an effect, with small budgets. */
export const environments = (feature: Feature): fc.Arbitrary<EnvironmentDefinition<Name>> => {
  const has = (...features: readonly Feature[]) =>
    feature === 'everything' ? fc.nat(1) : fc.constant(features.includes(feature) ? 1 : 0);
  return fc
    .record({
      faults: fc.record({
        // In a synchronous network they decide which messages a tick drops.
        partition: has('partition', 'synchronous'),
        pause: has('pause', 'synchronous'),
        jump: has('jump'),
        late: has('late'),
        byzantine: has('byzantine'),
        // The compiler finds a fault that is missing here, and so in the comparison of the engines.
      } satisfies Record<
        Exclude<
          ProtocolFault,
          (typeof COMMON_FAULTS)[number] | DiskFault | 'disconnect' | 'overtake'
        >,
        unknown
      >),
      partitions: fc.constantFrom(...PARTITIONS),
      roles: fc.record({
        partitioning: maybeOnly,
        pausing: maybeOnly,
        jumping: maybeOnly,
        lying: maybeOnly,
      }),
      jumpBy: fc.integer({ min: 1, max: 2 }),
      synchronous:
        feature === 'everything'
          ? fc.boolean()
          : fc.constant(feature === 'synchronous' || feature === 'late'),
      drift: has('drift'),
    })
    .map(({ roles, ...rest }) => ({
      ...rest,
      ...NETWORKS[feature],
      ...Object.fromEntries(
        Object.entries(roles).flatMap(([what, { only }]) =>
          only === undefined ? [] : [[what, only]],
        ),
      ),
    }));
};

/** Whether the feature is about timers. */
export const isTimed = (feature: Feature): boolean =>
  !['partition', 'pause', 'byzantine', ...Object.keys(NETWORKS)].includes(feature);

/** Random protocols in which a feature has an effect. They are smaller than others, because the environment multiplies the states. */
export const featureTables = (feature: Feature): fc.Arbitrary<ProtocolTable> => {
  const hasTimers = isTimed(feature);
  const talks = feature === 'byzantine' || feature === 'everything';
  const extras = fc.record({
    timing: hasTimers ? fc.option(timings, { nil: undefined, freq: 3 }) : fc.constant(undefined),
    alphabet: talks ? alphabets : fc.constant(undefined),
  });
  return fc
    .record({
      table: protocolTables,
      environment: environments(feature),
      inFlight: fc.integer({ min: 1, max: 2 }),
      isFaulty: fc.boolean(),
      isBoundAsAWhole: fc.boolean(),
      isAlone: hasTimers ? fc.boolean() : fc.constant(false),
      a: hasTimers
        ? fc.record({ timing: timings, alphabet: extras.map(({ alphabet }) => alphabet) })
        : extras,
      b: extras,
    })
    .map(({ table, environment, inFlight, isFaulty, isBoundAsAWhole, isAlone, a, b }) => ({
      ...table,
      environment,
      counts: {
        a: Math.min(table.counts.a, isAlone || table.counts.b > 0 ? 1 : 2),
        b: Math.min(1, table.counts.b),
      },
      faults: isFaulty ? table.faults : NO_FAULTS,
      bounds: { inFlight, count: 0, sum: isBoundAsAWhole ? 1 : undefined },
      roles: {
        a: { ...fewer(table.roles.a), ...a },
        b: { ...fewer(table.roles.b), ...b },
      },
    }));
};

const fewer = (role: RoleTable): RoleTable => ({ ...role, actions: role.actions.slice(0, 1) });
