import fc from 'fast-check';
import { List, Map, Record, type RecordOf, Set } from 'immutable';
import {
  atMost,
  atMostOverall,
  deadlockFree,
  each,
  eachPair,
  eachStep,
  invariant,
  messagesInFlight,
  observe,
  processes,
  reachable,
  reachableStep,
  type Spec,
  spec,
  stepInvariant,
  vocabulary,
} from '../../checker/index.ts';
import type { Protocol } from '../../checker/language/model/protocol.ts';
import type { Context, Role } from '../../checker/language/model/role.ts';
import type { ProtocolSubject } from '../../checker/language/model/subject.ts';
import type { Property } from '../../checker/language/property/property.ts';
import type { EnvironmentDefinition } from '../../checker/language/spec/environment.ts';
import type { ProcessId } from '../../checker/language/values/process-id.ts';
import { environments, type Feature, isTimed } from './random-environments.ts';
import { limitsMessages } from './random-protocols.ts';

type Name = 'a' | 'b';

interface Message {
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
type Local = RecordOf<Fields>;
const Local = Record<Fields>(
  { mode: 0, friend: null, seen: Set(), order: List(), rank: Map() },
  'Local',
);

/** A process or a value, described without its name. */
const WHO = ['self', 'sender', 'friend', 'about', 'nobody'] as const;
type Who = (typeof WHO)[number];

const VALUES = processes('value', 2);

interface StepTable {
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
type Cases = readonly (readonly StepTable[])[];

const QUESTIONS = [
  'sender is friend',
  'sender seen',
  'about self',
  'friend seen',
  'same role',
  'alarm runs',
] as const;

interface RoleTable {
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

const { protocol, role, send, sendAll, start, step, stop } = vocabulary<Message, Name, 'alarm'>();
type Known = Context<Name, 'alarm'>;

const isValue = (id: ProcessId): boolean => VALUES.includes(id);

/** Evaluates a condition on process ids. */
function isSo(
  question: RoleTable['question'],
  local: Local,
  { self, isRunning }: Known,
  message?: Received,
): boolean {
  switch (question) {
    case 'sender is friend':
      return message?.from === local.friend;
    case 'sender seen':
      return message !== undefined && local.seen.has(message.from);
    case 'about self':
      return message?.about === self;
    case 'friend seen':
      return local.friend !== null && local.seen.has(local.friend);
    case 'same role':
      return message?.from.role === self.role;
    case 'alarm runs':
      return isRunning('alarm');
  }
}

function changed(local: Local, { change }: StepTable, whom: ProcessId | null): Local {
  if (whom === null) return local;
  switch (change) {
    case 'nothing':
      return local;
    case 'see':
      return local.set('seen', local.seen.add(whom));
    case 'forget':
      return local.set('seen', local.seen.delete(whom));
    case 'push':
      return local.set('order', local.order.push(whom).takeLast(2));
    case 'rank':
      return local.set('rank', local.rank.set(whom, (local.rank.get(whom, 0) + 1) % 2));
  }
}

function meant(one: Who, local: Local, { self }: Known, message?: Received): ProcessId | null {
  switch (one) {
    case 'self':
      return self;
    case 'sender':
      return message?.from ?? self;
    case 'friend':
      return local.friend;
    case 'about':
      return message?.about ?? null;
    case 'nobody':
      return null;
  }
}

function roleOf(table: RoleTable): Role<Local, Message, Name, 'alarm'> {
  const taken = (row: StepTable, local: Local, context: Known, message?: Received) => {
    const about = meant(row.about, local, context, message);
    const sent = { kind: row.kind, about };
    const friend = local.friend;
    const sends = {
      nobody: [],
      self: [send(context.self, sent)],
      sender: [send(message?.from ?? context.self, sent)],
      friend: friend === null || isValue(friend) ? [] : [send(friend, sent)],
      peers: sendAll(context.peers, sent),
      'all a': sendAll(context.all('a'), sent),
      'all b': sendAll(context.all('b'), sent),
    }[row.to];
    const next = changed(local, row, meant(row.whom, local, context, message)).set(
      'mode',
      row.mode,
    );
    const friends =
      row.friend === 'keep'
        ? [local.friend]
        : row.friend === 'some value'
          ? VALUES
          : row.friend === 'some peer'
            ? context.peers
            : [meant(row.friend, local, context, message)];
    const alarm = table.ring === undefined ? [] : row.alarm;
    const timers = alarm.map((ticks) => (ticks === null ? stop('alarm') : start('alarm', ticks)));
    return friends.map((one) => step(next.set('friend', one), ...sends, ...timers));
  };
  const inCases = (rows: Cases) => (local: Local, context: Known, message?: Received) =>
    (rows[2 * local.mode + (isSo(table.question, local, context, message) ? 1 : 0)] ?? []).flatMap(
      (row) => taken(row, local, context, message),
    );
  const [act, tell, ask] = [inCases(table.act), inCases(table.tell), inCases(table.ask)];
  const { ring, alphabet, recover } = table;
  return role<Local>({
    initial: ({ peers }) =>
      table.startsWithFriend && peers.length > 0
        ? peers.map((friend) => step(Local({ friend })))
        : Local(),
    durable: ['friend', 'rank'],
    actions: { act: (local, context) => act(local, context) },
    on: {
      tell: (local, message, context) => tell(local, context, message),
      ask: (local, message, context) => ask(local, context, message),
    },
    ...(recover && { recover: (local, context) => inCases(recover)(local, context) }),
    ...(ring && {
      timers: { alarm: (local, context) => inCases(ring)(local, context) },
      initialTimers: { alarm: 1 },
      durableTimers: ['alarm'],
    }),
    ...(alphabet && {
      alphabet: (context) =>
        alphabet.map((about) => ({ kind: 'tell', about: meant(about, Local(), context) })),
    }),
  });
}

type Received = Message & { readonly from: ProcessId };

type Locals = { a: Local; b: Local };
type Subject = ProtocolSubject<Locals, unknown>;

const noted = (before: Local, after: Local, self: ProcessId): ProcessId | undefined =>
  after.mode > before.mode ? (after.friend ?? self) : undefined;

function observed(
  model: Protocol<Locals, unknown>,
  kind: SymmetricTable['history'],
): Protocol<Locals, unknown, unknown> {
  const note = { a: noted, b: noted };
  switch (kind) {
    case 'none':
      return model;
    case 'last':
      return observe(model, {
        initial: null as ProcessId | null,
        note,
        record: (_, event: ProcessId) => event,
      });
    case 'who':
      return observe(model, {
        initial: Set<ProcessId>(),
        note,
        record: (all, event: ProcessId) => all.add(event),
      });
    case 'order':
      return observe(model, {
        initial: List<ProcessId>(),
        note,
        record: (all, event: ProcessId) => (all.includes(event) ? all : all.push(event)),
      });
    case 'tally':
      return observe(model, {
        initial: Map<ProcessId, number>(),
        note,
        record: (all, event: ProcessId) => all.update(event, 0, (times) => (times === 1 ? 0 : 1)),
      });
  }
}

function propertiesOf(limits: readonly number[]): readonly Property<Subject>[] {
  const [l0 = 0, l1 = 0, l2 = 0, l3 = 0, l4 = 0, l5 = 0, l6 = 0, l7 = 0] = limits;
  return [
    invariant(
      'each',
      each('a', ({ seen, mode }, { self }) => seen.size + mode <= l0 + 1 || seen.has(self)),
    ),
    invariant(
      'pair',
      eachPair(
        'a',
        (one, other, { first }) => one.mode + other.mode <= l1 || other.friend !== first,
      ),
    ),
    invariant(
      'whole',
      (view, { inFlight, isCut }) =>
        (view.a ?? Map()).count(({ mode }) => mode === 2) <= l2 ||
        inFlight.every(({ from, to }) => from !== to && !isCut(from, to)),
    ),
    invariant(
      'history',
      (view, { history }) => String(history).length % 3 !== l3 || (view.a?.size ?? 0) > 4,
    ),
    stepInvariant(
      'step',
      eachStep('a', (before, after, { self }) => after.mode <= l4 || before.friend !== self),
    ),
    stepInvariant('steps', (before, after) => {
      const modes = (of: typeof before) => (of.a ?? Map()).reduce((sum, { mode }) => sum + mode, 0);
      return modes(after) <= modes(before) + l5;
    }),
    reachable(
      'some',
      each(
        'a',
        ({ friend, rank }, { self, world }) =>
          friend === self &&
          rank.size <= l6 &&
          world.isUp(self) &&
          world.remaining(self, 'alarm') !== 1,
      ),
    ),
    reachableStep(
      'value',
      eachStep(
        'a',
        (before, after) => after.friend !== null && isValue(after.friend) && before.mode <= l7,
      ),
    ),
    deadlockFree('going on', { final: ({ a }) => a.every(({ mode }) => mode <= l0) }),
  ];
}

/** Makes a spec from a table. */
export function symmetricSpecOf(table: SymmetricTable): Spec {
  const model = protocol<Locals>({
    name: 'symmetric',
    roles: () => ({
      a: { count: table.a, symmetric: true, role: roleOf(table.roles.a) },
      b: { count: table.b, symmetric: table.bIsSymmetric, role: roleOf(table.roles.b) },
    }),
    symmetricValues: () => [VALUES],
  });
  return spec<Subject, unknown, string>(observed(model, table.history), {
    about: 'a random symmetric protocol',
    network: table.network,
    ...table.environment,
    bounds: {
      order: atMost(1, 'a', ({ order }) => order.size),
      ...(limitsMessages(table.environment) ? {} : { inFlight: messagesInFlight(table.inFlight) }),
      sum: atMostOverall(table.sum, ({ a }) => a.count(({ seen }) => seen.size > 0)),
    },
    properties: propertiesOf(table.limits),
  });
}
