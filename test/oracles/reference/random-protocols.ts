import { Set } from 'immutable';
import {
  atMost,
  atMostOverall,
  messagesInFlight,
  observe,
  type Spec,
  spec,
  vocabulary,
} from '../../../checker/index.ts';
import type { Outcome, Send } from '../../../checker/language/model/effects.ts';
import type { Protocol } from '../../../checker/language/model/protocol.ts';
import type { Context, Role } from '../../../checker/language/model/role.ts';
import type { ProcessId } from '../../../checker/language/values/process-id.ts';
import {
  limitsMessages,
  type Message,
  type ProtocolTable,
  type RoleTable,
  type Row,
  type SendTable,
  type Timer,
} from './protocol-tables.ts';
import { type Local, read, write } from './random-locals.ts';
import { type Name, propertiesOf, type Subject } from './random-properties.ts';

const { protocol, send, sendAll, start, step, stop } = vocabulary<Message, Name, Timer>();

/** Makes a spec from a table. */
export function protocolSpecOf(table: ProtocolTable): Spec {
  const { counts, roles, opening, history, bounds } = table;
  const model = protocol<{ a: Local; b: Local }>({
    name: 'random',
    roles: () => ({
      a: { count: counts.a, role: roleOf(roles.a, opening) },
      b: { count: counts.b, role: roleOf(roles.b, []) },
    }),
  });
  const { network = table.network, synchronous = false, connections } = table.environment;
  return spec<Subject, unknown, string>(observed(model, history), {
    about: 'a random protocol',
    ignored: synchronous || network === 'fifo' ? 'received' : table.ignored,
    ...table.environment,
    // Where pings have a receiver, they alone are sent over connections.
    ...(connections && { connections: roles.a.on.ping === undefined ? 'all' : ['ping'] }),
    network,
    faults: { ...table.faults, ...table.environment.faults },
    ...(table.onlyACrashes ? { crashing: ['a'] as const } : {}),
    bounds: {
      ...(bounds.sum === undefined
        ? {}
        : {
            sum: atMostOverall(bounds.sum, sumOf),
            // The opening may send to two others.
            pings: atMostOverall(1 + 2 * opening.length, pingsIn),
          }),
      ...(limitsMessages(table.environment)
        ? {}
        : { inFlight: messagesInFlight(Math.max(bounds.inFlight, 2 * opening.length)) }),
      countOfA: atMost(bounds.count, 'a', countOf),
      countOfB: atMost(bounds.count + 1, 'b', countOf),
    },
    properties: propertiesOf(table.properties),
  });
}

const countOf = (local: Local): number => read(local).count;

/** The number of processes with `high`. */
const sumOf = ({ a, b }: Subject['view']): number =>
  [a, b].flatMap((role) => role.toArray()).reduce((sum, [, local]) => sum + read(local).high, 0);

const pingsIn = (_: Subject['view'], { inFlight }: Subject['world']): number =>
  inFlight.count(({ message }) => message.kind === 'ping');

type Known = Context<Name, Timer>;

const caseOf = (local: Local): number => read(local).low + 2 * read(local).high;

/** The value of `low` that selects the case of an action, changed by the timers if `isWatched`. */
const watched = ({ timing }: RoleTable, local: Local, { isRunning, remaining }: Known): number => {
  const isOdd = timing?.isWatched && (isRunning('alarm') || remaining('nap') === 0);
  return (caseOf(local) + (isOdd ? 1 : 0)) % 4;
};

function outcomeOf(
  { shape, timing }: RoleTable,
  row: Row,
  local: Local,
  context: Known,
  sender?: ProcessId,
): Outcome<Local, Message> {
  if (!row) return row;
  return row.map(({ low, high, raise, sends, timers }) => {
    const count = read(local).count + (raise ? 1 : 0);
    const next = write(shape, { low, high, count }, context.self, local);
    const changes = timers.map(([timer, ticks]) =>
      ticks === null ? stop(timer) : start(timer, ticks),
    );
    return step(
      next,
      ...sends.map((table) => sent(table, context, sender)),
      ...(timing === undefined ? [] : changes),
    );
  });
}

function roleOf(
  table: RoleTable,
  opening: readonly SendTable[],
): Role<Local, Message, Name, Timer> {
  const { shape, durable, firstLow, actions, on, recover } = table;
  const receive =
    (cases: readonly Row[]) =>
    (local: Local, message: Message & { readonly from: ProcessId }, context: Known) => {
      const close = message.from === context.peers[0] ? 1 : 0;
      const aboutSelf = message.kind === 'pong' && message.about === context.self ? 1 : 0;
      const number = caseOf(local) + 4 * ((message.payload + close + aboutSelf) % 2);
      return outcomeOf(table, cases[number], local, context, message.from);
    };
  const choose = (cases: readonly Row[]) => (local: Local, context: Known) =>
    outcomeOf(table, cases[watched(table, local, context)], local, context);
  return {
    initial: (context) => {
      const { self, all } = context;
      const isFirst = self === all(self.role === 'a' ? 'a' : 'b')[0];
      const sends = isFirst ? opening.map((table) => sent(table, context, undefined)) : [];
      const startWith = (low: number) => write(shape, { low, high: 0, count: 0 }, self);
      if (!isFirst || (firstLow.length === 1 && sends.length === 0))
        return startWith(isFirst ? firstLow[0]! : 0);
      return firstLow.map((low) => step(startWith(low), ...sends));
    },
    ...(durable === undefined ? {} : { durable }),
    actions: Object.fromEntries(actions.map((cases, number) => [`act${number}`, choose(cases)])),
    on: {
      ...(on.ping === undefined ? {} : { ping: receive(on.ping) }),
      ...(on.pong === undefined ? {} : { pong: receive(on.pong) }),
    },
    ...(recover === undefined ? {} : { recover: choose(recover) }),
    ...timedPart(table, choose),
  };
}

/** The timers and the alphabet of a role, if it has them. */
const timedPart = (
  { timing, alphabet }: RoleTable,
  choose: (cases: readonly Row[]) => (local: Local, context: Known) => Outcome<Local, Message>,
): Partial<Role<Local, Message, Name, Timer>> => ({
  ...(timing === undefined
    ? {}
    : {
        timers: { alarm: choose(timing.on.alarm), nap: choose(timing.on.nap) },
        initialTimers: timing.initial,
        durableTimers: timing.durable,
      }),
  ...(alphabet === undefined
    ? {}
    : {
        alphabet: ({ self }: Known) =>
          alphabet.map(({ kind, payload }) =>
            kind === 'ping' ? { kind, payload } : { kind, payload, about: self },
          ),
      }),
});

function sent(
  { to, kind, payload }: SendTable,
  { self, peers, all }: Known,
  sender: ProcessId | undefined,
): Send<Message> | readonly Send<Message>[] {
  const message: Message =
    kind === 'ping' ? { kind, payload } : { kind, payload, about: sender ?? self };
  if (to === 'self') return send(self, message);
  if (to === 'sender') return send(sender ?? self, message);
  return sendAll(to === 'peers' ? peers : all(self.role === 'a' ? 'b' : 'a'), message);
}

interface Raised {
  readonly who: ProcessId;
  readonly low: number;
  readonly how: string;
}

const raised = (before: Local, after: Local, who: ProcessId, how: string): Raised | undefined =>
  read(after).high > read(before).high ? { who, low: read(after).low, how } : undefined;

/** Adds a history of the processes whose `high` was raised: the last one, all, or the count of each, up to 2. */
function observed(
  model: Protocol<{ a: Local; b: Local }, unknown>,
  kind: ProtocolTable['history'],
): Protocol<{ a: Local; b: Local }, unknown, unknown> {
  const note = { a: raised, b: raised };
  switch (kind) {
    case 'none':
      return model;
    case 'last':
      return observe(model, {
        initial: null as Raised | null,
        note,
        record: (_, event: Raised) => event,
      });
    case 'who':
      return observe(model, {
        initial: Set<ProcessId>(),
        note,
        record: (all, { who }: Raised) => all.add(who),
      });
    case 'tally':
      return observe(model, {
        initial: ({ a }) => a.map((local) => read(local).count),
        note: { a: raised },
        record: (all, { who }: Raised) => all.update(who, 0, (times) => Math.min(2, times + 1)),
      });
  }
}
