import fc from 'fast-check';
import type { Durable } from '../../../checker/language/model/role.ts';
import type { EnvironmentDefinition } from '../../../checker/language/spec/environment.ts';
import {
  type FaultBudget,
  NO_FAULTS,
  type ProtocolFault,
} from '../../../checker/language/spec/faults.ts';
import type { ProcessId } from '../../../checker/language/values/process-id.ts';
import { hasFields, type Local, SHAPES, type Shape } from './random-locals.ts';
import { type Name, type PropertyTable, propertyTables } from './random-properties.ts';

export type Message =
  | { readonly kind: 'ping'; readonly payload: number }
  | { readonly kind: 'pong'; readonly payload: number; readonly about: ProcessId };

export type Timer = 'alarm' | 'nap';

/** One message, or one to each of several processes. */
export interface SendTable {
  readonly to: 'self' | 'peers' | 'sender' | 'other role';
  readonly kind: Message['kind'];
  readonly payload: number;
}

/** One step: the next `low` and `high`, whether the count is raised, and the messages. */
interface StepTable {
  readonly low: number;
  readonly high: number;
  readonly raise: boolean;
  readonly sends: readonly SendTable[];
  /** The started timers with their ticks, and the stopped ones. Only for roles with timers. */
  readonly timers: readonly (readonly [Timer, number | null])[];
}

/** The result of a function in one case: a falsy value, or steps. */
export type Row = false | null | undefined | readonly StepTable[];

export interface RoleTable {
  readonly shape: Shape;
  readonly durable: Durable<Local> | undefined;
  /** The possible initial values of `low` for the first process. For the others it is 0. */
  readonly firstLow: readonly number[];
  /** By `low` and `high`. */
  readonly actions: readonly (readonly Row[])[];
  /** By `low`, `high` and payload. Without a table, the kind has no handler. */
  readonly on: { readonly [Kind in Message['kind']]: readonly Row[] | undefined };
  readonly recover: readonly Row[] | undefined;
  readonly timing: TimingTable | undefined;
  /** The messages that a Byzantine process may send. */
  readonly alphabet: readonly SendTable[] | undefined;
}

/** The timers of a role: their handlers by `low` and `high`, their initial ticks, and the durable ones. */
export interface TimingTable {
  readonly on: { readonly [Name in Timer]: readonly Row[] };
  readonly initial: { readonly [Name in Timer]?: number };
  readonly durable: readonly Timer[];
  /** Whether actions read the timers. */
  readonly isWatched: boolean;
}

export interface ProtocolTable {
  readonly counts: { readonly a: number; readonly b: number };
  readonly roles: { readonly a: RoleTable; readonly b: RoleTable };
  /** The messages that the first process of role a sends at the start. */
  readonly opening: readonly SendTable[];
  readonly network: 'unordered' | 'fifo';
  readonly ignored: 'received' | 'kept';
  readonly faults: FaultBudget;
  readonly onlyACrashes: boolean;
  /** Other settings of the environment. */
  readonly environment: EnvironmentDefinition<Name>;
  readonly history: 'none' | 'last' | 'who' | 'tally';
  readonly bounds: {
    readonly inFlight: number;
    readonly count: number;
    /** A bound on the whole state. With it the fast engine uses the vector successor generator, else the delta successor generator. */
    readonly sum: number | undefined;
  };
  readonly properties: readonly PropertyTable[];
}

export const sends: fc.Arbitrary<SendTable> = fc.record({
  to: fc.constantFrom('self', 'peers', 'sender', 'other role'),
  kind: fc.constantFrom('ping', 'pong'),
  payload: fc.nat(1),
});

const steps: fc.Arbitrary<StepTable> = fc.record({
  low: fc.nat(1),
  high: fc.nat(1),
  raise: fc.nat(5).map((number) => number === 5),
  sends: fc.oneof(
    { arbitrary: fc.constant([]), weight: 3 },
    { arbitrary: fc.tuple(sends), weight: 3 },
    { arbitrary: fc.tuple(sends, sends), weight: 1 },
  ),
  timers: fc.oneof(
    { arbitrary: fc.constant([]), weight: 4 },
    {
      arbitrary: fc.array(
        fc.tuple(
          fc.constantFrom<Timer>('alarm', 'alarm', 'alarm', 'nap'),
          fc.constantFrom<number | null>(null, 0, 1, 1, 2),
        ),
        { maxLength: 2 },
      ),
      weight: 1,
    },
  ),
});

const rows: fc.Arbitrary<Row> = fc.oneof(
  { arbitrary: fc.constantFrom<Row>(false, null, undefined, []), weight: 1 },
  { arbitrary: fc.array(steps, { minLength: 1, maxLength: 2 }), weight: 4 },
);

export const cases = (size: number) => fc.array(rows, { minLength: size, maxLength: size });

const maybe = <Value>(value: fc.Arbitrary<Value>) => fc.option(value, { nil: undefined, freq: 3 });

const roleTables = (shape: Shape): fc.Arbitrary<RoleTable> =>
  fc.record({
    shape: fc.constant(shape),
    durable: fc.constantFrom<Durable<Local> | undefined>(
      undefined,
      'everything',
      ...(hasFields(shape) ? [DURABLE_HIGH, DURABLE_HIGH_AND_COUNT] : []),
    ),
    firstLow: fc.constantFrom([0], [0], [1], [0, 1]),
    actions: fc.array(cases(4), { minLength: 1, maxLength: 2 }),
    on: fc.record({ ping: maybe(cases(8)), pong: maybe(cases(8)) }),
    recover: maybe(cases(4)),
    timing: fc.constant(undefined),
    alphabet: fc.constant(undefined),
  });

const shapes = fc.constantFrom(...SHAPES);

/** Two roles, often with the same local states. */
const bothRoles = fc
  .tuple(shapes, shapes, fc.boolean())
  .chain(([a, b, isSameTable]) =>
    fc.record({ a: roleTables(a), b: roleTables(isSameTable ? a : b) }),
  );

// Only roles with these fields get them.
const DURABLE_HIGH = ['high'] as readonly string[] as Durable<Local>;
const DURABLE_HIGH_AND_COUNT = ['high', 'count'] as readonly string[] as Durable<Local>;

/** Budgets for a few faults: more faults only add states of the same kind. */
const budgets: fc.Arbitrary<FaultBudget> = fc
  .array(
    fc.constantFrom<readonly ProtocolFault[]>(
      ['loss'],
      ['duplication'],
      ['crash'],
      ['crash', 'restart'],
    ),
    {
      maxLength: 2,
    },
  )
  .map((chosen) => {
    const times = (fault: ProtocolFault) => chosen.flat().filter((one) => one === fault).length;
    return {
      ...NO_FAULTS,
      loss: times('loss'),
      duplication: times('duplication'),
      crash: times('crash'),
      restart: times('restart'),
    };
  });

/** Random protocols with their properties, most of them with a few hundred states. */
export const protocolTables: fc.Arbitrary<ProtocolTable> = fc
  .constantFrom([1, 0], [2, 0], [3, 0], [1, 1], [1, 2], [2, 1])
  .chain(([a = 1, b = 0]) =>
    fc.record({
      counts: fc.constant({ a, b }),
      roles: bothRoles,
      opening: fc.oneof(
        { arbitrary: fc.constant([]), weight: 2 },
        { arbitrary: fc.tuple(sends), weight: 1 },
      ),
      network: fc.constantFrom('unordered', 'fifo'),
      ignored: fc.constantFrom('received', 'kept'),
      faults: budgets,
      onlyACrashes: fc.boolean(),
      environment: fc.constant({}),
      history: fc.constantFrom('none', 'last', 'who', 'tally'),
      bounds:
        a + b > 2
          ? fc.constantFrom(
              { inFlight: 1, count: 0, sum: 1 },
              { inFlight: 2, count: 0, sum: 1 },
              { inFlight: 1, count: 0, sum: undefined },
            )
          : fc.record({
              inFlight: fc.constantFrom(2, 3),
              count: fc.nat(1),
              sum: fc.option(fc.nat(3), { nil: undefined }),
            }),
      properties: fc.array(propertyTables(['a', 'b']), { maxLength: 8 }),
    }),
  );

/** Whether the network limits the number of messages in flight. */
export const limitsMessages = ({ equalMessages, capacity }: EnvironmentDefinition<Name>): boolean =>
  equalMessages === 'merged' || capacity !== undefined;
