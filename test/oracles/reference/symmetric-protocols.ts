import { List, Map, Set } from 'immutable';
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
  reachable,
  reachableStep,
  type Spec,
  spec,
  stepInvariant,
  vocabulary,
} from '../../../checker/index.ts';
import type { Protocol } from '../../../checker/language/model/protocol.ts';
import type { Context, Role } from '../../../checker/language/model/role.ts';
import type { ProtocolSubject } from '../../../checker/language/model/subject.ts';
import type { Property } from '../../../checker/language/property/property.ts';
import type { ProcessId } from '../../../checker/language/values/process-id.ts';
import { limitsMessages } from './protocol-tables.ts';
import {
  type Cases,
  Local,
  type Message,
  type Name,
  type RoleTable,
  type StepTable,
  type SymmetricTable,
  VALUES,
  type Who,
} from './symmetric-tables.ts';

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
