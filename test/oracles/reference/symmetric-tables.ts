import fc from 'fast-check';
import { List, Map, Record, type RecordOf, Set } from 'immutable';
import { processes } from '../../../checker/index.ts';
import type { EnvironmentDefinition } from '../../../checker/language/spec/environment.ts';
import type { ProcessId } from '../../../checker/language/values/process-id.ts';
import { environments, type Feature, isTimed } from './random-environments.ts';

export type Name = 'a' | 'b';

export interface Message {
  readonly kind: 'tell' | 'ask';
  readonly about: ProcessId | null;
}

interface Fields {
  readonly mode: number;
  readonly friend: ProcessId | null;
  readonly seen: Set<ProcessId>;
  readonly order: List<ProcessId>;
  readonly rank: Map<ProcessId, number>;
}
export type Local = RecordOf<Fields>;
export const Local = Record<Fields>(
  { mode: 0, friend: null, seen: Set(), order: List(), rank: Map() },
  'Local',
);

/** A process or a value, described without its name. */
const WHO = ['self', 'sender', 'friend', 'about', 'nobody'] as const;
export type Who = (typeof WHO)[number];

export const VALUES = processes('value', 2);

export interface StepTable {
  readonly mode: number;
  readonly friend: Who | 'keep' | 'some value' | 'some peer';
  readonly change: 'nothing' | 'see' | 'forget' | 'push' | 'rank';
  readonly whom: Who;
  readonly to: 'nobody' | 'self' | 'sender' | 'friend' | 'peers' | 'all a' | 'all b';
  readonly kind: Message['kind'];
  readonly about: Who;
  /** The ticks with which the step starts the alarm, or null to stop it. Only for roles with an alarm. */
  readonly alarm: readonly (number | null)[];
}

/** The steps by mode (3) and by the value of a condition on process ids (2). */
export type Cases = readonly (readonly StepTable[])[];

const QUESTIONS = [
  'sender is friend',
  'sender seen',
  'about self',
  'friend seen',
  'same role',
  'alarm runs',
] as const;

export interface RoleTable {
  readonly question: (typeof QUESTIONS)[number];
  readonly act: Cases;
  readonly tell: Cases;
  readonly ask: Cases;
  readonly recover: Cases | undefined;
  /** Whether the first friend of a process is any of its peers, or none. */
  readonly startsWithFriend: boolean;
  /** The handler of the alarm; undefined for a role without an alarm. */
  readonly ring: Cases | undefined;
  /** The messages that a Byzantine process may send. */
  readonly alphabet: readonly Who[] | undefined;
}

export interface SymmetricTable {
  readonly a: number;
  readonly b: number;
  readonly bIsSymmetric: boolean;
  readonly roles: { readonly a: RoleTable; readonly b: RoleTable };
  readonly network: 'unordered' | 'fifo';
  readonly environment: EnvironmentDefinition<Name>;
  readonly inFlight: number;
  readonly sum: number;
  readonly history: 'none' | 'last' | 'who' | 'order' | 'tally';
  readonly limits: readonly number[];
}

const who = fc.constantFrom(...WHO);

const steps: fc.Arbitrary<StepTable> = fc.record({
  mode: fc.nat(2),
  friend: fc.constantFrom('keep', 'keep', 'some value', 'some peer', ...WHO),
  change: fc.constantFrom('nothing', 'nothing', 'see', 'forget', 'push', 'rank'),
  whom: who,
  to: fc.constantFrom('nobody', 'self', 'sender', 'friend', 'peers', 'all a', 'all b'),
  kind: fc.constantFrom('tell', 'ask'),
  about: who,
  alarm: fc.constantFrom([], [], [null], [1], [2]),
});

const cases = fc.array(
  fc.oneof(
    { arbitrary: fc.constant<readonly StepTable[]>([]), weight: 1 },
    { arbitrary: fc.array(steps, { minLength: 1, maxLength: 2 }), weight: 3 },
  ),
  { minLength: 6, maxLength: 6 },
);

const roles: fc.Arbitrary<RoleTable> = fc.record({
  question: fc.constantFrom(...QUESTIONS),
  act: cases,
  tell: cases,
  ask: cases,
  recover: fc.option(cases, { nil: undefined }),
  startsWithFriend: fc.nat(3).map((number) => number === 0),
  ring: fc.constant(undefined),
  alphabet: fc.constant(undefined),
});

/** Random protocols whose processes differ only by name. */
export const symmetricTables: fc.Arbitrary<SymmetricTable> = fc.record({
  a: fc.integer({ min: 2, max: 3 }),
  b: fc.nat(2),
  bIsSymmetric: fc.boolean(),
  roles: fc.record({ a: roles, b: roles }),
  network: fc.constantFrom('unordered', 'fifo'),
  environment: fc
    .constantFrom<EnvironmentDefinition<Name>['faults'] & {}>(
      {},
      {},
      { crash: 1, restart: 1 },
      { loss: 1 },
      { duplication: 1 },
    )
    .map((faults) => ({ faults })),
  inFlight: fc.integer({ min: 1, max: 3 }),
  sum: fc.integer({ min: 1, max: 3 }),
  history: fc.constantFrom('none', 'last', 'who', 'order', 'tally'),
  limits: fc.array(fc.nat(3), { minLength: 8, maxLength: 8 }),
});

/** Random symmetric protocols in an environment in which a feature has an effect. */
export const symmetricFeatureTables = (feature: Feature): fc.Arbitrary<SymmetricTable> =>
  fc
    .record({
      table: symmetricTables,
      environment: environments(feature),
      ring: cases,
      alphabet: fc.array(who, { minLength: 1, maxLength: 2 }),
    })
    .map(({ table, environment, ring, alphabet }) => {
      // A Byzantine process gets its first initial state, which would depend on the names of friends.
      const hasTimers = isTimed(feature);
      const isOfLiars = environment.faults?.byzantine === 1;
      const extended = (one: RoleTable): RoleTable => ({
        ...one,
        // Timers multiply the states, so processes only act in their first mode.
        act: hasTimers ? one.act.slice(0, 2) : one.act,
        ring: hasTimers ? ring : undefined,
        alphabet: isOfLiars ? alphabet : undefined,
        startsWithFriend: one.startsWithFriend && !isOfLiars,
      });
      const { a, b } = table.roles;
      const roles = { a: extended(a), b: extended(b) };
      return { ...table, environment, inFlight: 1, b: hasTimers ? 0 : table.b, roles };
    });
