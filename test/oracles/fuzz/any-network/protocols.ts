// Tiny protocols with terms, so that messages become stale, and stale ones have equal effects.
import { type List, Record, Set } from 'immutable';
import {
  atMost,
  atMostOverall,
  type Context,
  each,
  eachPair,
  eachStep,
  invariant,
  observe,
  type ProcessId,
  type Property,
  reachable,
  reachableStep,
  remember,
  type Spec,
  spec,
  stepInvariant,
  value,
  vocabulary,
} from '../../../../checker/index.ts';
import type { Protocol } from '../../../../checker/language/model/protocol.ts';
import type { ProtocolSubject } from '../../../../checker/language/model/subject.ts';
import { type RandomSource, times } from '../random-source.ts';

type RoleName = 'node' | 'hub';
type Message = { readonly kind: 'a' | 'b'; readonly term: number };

export interface Local {
  readonly term: number;
  readonly x: number;
  readonly who: ProcessId | null;
}

export type Locals = { readonly [Name in RoleName]: Local };
export type Fact = { readonly by: ProcessId; readonly term: number };
export type History = { readonly seen: Set<Fact> | List<Fact> } | undefined;
type Subject = ProtocolSubject<Locals, History>;

const { role, protocol, step, sendAll, start, stop } = vocabulary<Message, RoleName, string>();
export const FIRST: Local = { term: 0, x: 0, who: null };
const LocalRecord = Record(FIRST, 'Local');

/** One entry of a role's table of steps. */
const ruleOf = ({ below, oneIn, pick }: RandomSource, timers: readonly string[]) => ({
  stays: oneIn(4),
  raises: oneIn(3),
  x: below(3),
  remembers: oneIn(4),
  to: below(6),
  kind: pick('a', 'b'),
  timers: timers
    .filter(() => oneIn(3))
    .map((name) => (oneIn(3) ? stop(name) : start(name, pick(0, 1, 1, 1, 2)))),
});

function stepBy(
  rule: ReturnType<typeof ruleOf>,
  next: Local,
  { peers, all }: Context<RoleName>,
  from: ProcessId | null,
) {
  const known = next.who ? [next.who] : all('node');
  const receivers = [[], [], from ? [from] : peers, peers, all('hub'), known][rule.to]!;
  return step(next, sendAll(receivers, { kind: rule.kind, term: next.term }), rule.timers);
}

export function roleOf(random: RandomSource, name: RoleName, timerCount: number) {
  const timers = times(timerCount, (index) => `t${index}`);
  const { below, oneIn, pick } = random;
  const made = pick<(local: Local) => Local>((local) => local, LocalRecord);
  const idle = timerCount > 0 ? 60 + below(25) : 35 + below(45);
  const isMonotonic = !oneIn(3);
  /** A function of the field x and of a number below 6, which may return no step, one or two. */
  const reaction = () => {
    const table = times(18, () =>
      times(below(100) < idle ? 0 : oneIn(8) ? 2 : 1, () => ruleOf(random, timers)),
    );
    return (local: Local, context: Context<RoleName>, from: ProcessId | null, situation = 0) =>
      table[3 * situation + local.x]!.map((rule) => {
        const changed = {
          term: local.term + Number(rule.raises),
          x: Math.max(isMonotonic ? local.x : 0, rule.x),
          who: rule.remembers ? from : local.who,
        };
        return stepBy(rule, rule.stays ? local : made(changed), context, from);
      });
  };
  const handler = () => {
    const [react, heedsStale] = [reaction(), oneIn(4)];
    return (
      local: Local,
      { from, term }: Message & { from: ProcessId },
      context: Context<RoleName>,
    ) => {
      const situation = 2 * (1 + Math.sign(term - local.term)) + Number(local.who === from);
      return (term >= local.term || heedsStale) && react(local, context, from, situation);
    };
  };
  const spontaneous = () => {
    const react = reaction();
    return (local: Local, context: Context<RoleName>) => react(local, context, null);
  };
  const greet = ({ all, peers }: Context<RoleName>) =>
    sendAll(name === 'hub' ? all('node') : peers, { kind: 'a', term: 0 });
  const hasTwoStarts = oneIn(10);
  return role<Local>({
    initial: (context) =>
      hasTwoStarts
        ? [step(made(FIRST)), step(made({ ...FIRST, x: 1 }), greet(context))]
        : made(FIRST),
    durable: pick<readonly (keyof Local)[]>(['term'], ['term', 'x'], []),
    actions: {
      go: spontaneous(),
      start: ({ term, x, who }, context) =>
        x === 0 && term === 0 && step(made({ term, x: 1, who }), greet(context)),
    },
    on: { a: handler(), b: handler() },
    ...(oneIn(4) && { recover: spontaneous() }),
    ...(timers.length > 0 && {
      timers: Object.fromEntries(timers.map((timer) => [timer, spontaneous()])),
      initialTimers: Object.fromEntries(
        timers.filter(() => oneIn(2)).map((timer) => [timer, below(2)]),
      ),
      durableTimers: timers.filter(() => oneIn(2)),
    }),
  });
}

/** No history, facts that accumulate, or one that keeps only the latest fact. */
export function withHistory(
  random: RandomSource,
  model: Protocol<Locals, unknown>,
): Protocol<Locals, unknown, History> {
  const noted = times(9, () => random.oneIn(4));
  const factOf = (before: Local, { x, term }: Local, by: ProcessId) =>
    noted[3 * before.x + x] ? value({ by, term }) : undefined;
  const facts = { seen: Set<Fact>() };
  return random.pick<() => Protocol<Locals, unknown, History>>(
    () => model,
    () => remember(model, { facts, by: { node: (a, b, by) => ({ seen: factOf(a, b, by) }) } }),
    () =>
      observe(model, {
        initial: facts,
        note: { node: factOf },
        record: (_, fact: Fact) => ({ seen: Set([fact]) }),
      }),
  )();
}

function propertyOf({ below, pick }: RandomSource, name: string): Property<Subject> {
  const condition = () => {
    const [term, x] = [below(3), below(3)];
    return (local: Local) => local.term === term && local.x === x;
  };
  const [first, second, facts] = [condition(), condition(), below(3)];
  const cause = pick('act', 'deliver', 'crash', 'restart', 'timer');
  return pick<() => Property<Subject>>(
    () =>
      invariant(
        name,
        each('hub', (hub, { world }) => !first(hub) || (world.history?.seen.size ?? 0) < facts),
      ),
    () =>
      invariant(
        name,
        eachPair('node', (one, other, about) => !first(one) || other.who !== about.first),
      ),
    () => invariant(name, ({ node, hub }) => !node.every(first) || hub.some(second)),
    () => reachable(name, ({ node }) => node.some(first) && node.some(second)),
    () =>
      reachable(
        name,
        ({ node }, { isUp }) =>
          node.some((one, id) => first(one) && !isUp(id)) && node.some(second),
      ),
    () =>
      stepInvariant(
        name,
        eachStep('node', (before, after) => !first(before) || !second(after)),
      ),
    () =>
      reachableStep(
        name,
        eachStep('node', (_, after, { kind }) => first(after) && kind === cause),
      ),
  )();
}

/** The number of processes of each role, and of the timers in each of those. */
interface Size {
  readonly nodes: number;
  readonly hubs: number;
  readonly nodeTimers?: number;
  readonly hubTimers?: number;
}

export function anyNetworkSpec(random: RandomSource): Spec {
  const [nodes, hubs] = random.pick([2, 0], [2, 0], [2, 0], [1, 1], [2, 1], [3, 0]);
  return specOf(random, { nodes, hubs });
}

/** Any step may start or stop the timers of its process. They are few, because the oracle has a state for each number of remaining ticks. */
export function anyNetworkSpecWithTimers(random: RandomSource): Spec {
  const size = random.pick<Size>(
    { nodes: 2, hubs: 0, nodeTimers: 1 },
    { nodes: 1, hubs: 1, nodeTimers: 1, hubTimers: 1 },
    { nodes: 1, hubs: 1, nodeTimers: 2 },
    { nodes: 1, hubs: 1, nodeTimers: 2, hubTimers: 1 },
    { nodes: 1, hubs: 1, nodeTimers: 3 },
    { nodes: 2, hubs: 0, nodeTimers: 2 },
    { nodes: 1, hubs: 1, hubTimers: 2 },
  );
  return specOf(random, size);
}

function specOf(random: RandomSource, { nodes, hubs, nodeTimers = 0, hubTimers = 0 }: Size): Spec {
  const roles = {
    node: { count: nodes, symmetric: true, role: roleOf(random, 'node', nodeTimers) },
    hub: { count: hubs, role: roleOf(random, 'hub', hubTimers) },
  };
  const model = protocol<Locals>({ name: 'tiny', roles: () => roles });
  return specWith(random, model, nodeTimers + hubTimers > 0);
}

/** Draws a history, properties, faults and bounds for a protocol. */
export function specWith(
  random: RandomSource,
  bare: Protocol<Locals, unknown>,
  hasTimers = false,
  addHistory = withHistory,
): Spec {
  const { below, oneIn, pick } = random;
  const model = addHistory(random, bare);
  const crash = pick<number | 'unlimited'>(0, 0, 1, hasTimers ? 'unlimited' : 2, 'unlimited');
  return spec<Subject, unknown, string>(model, {
    about: 'a tiny protocol',
    properties: times(4, (index) => propertyOf(random, `p${index}`)),
    network: 'any',
    faults: {
      crash,
      restart: pick(0, 1, crash, crash, crash),
      tornWrite: pick(0, 0, 1, crash),
      diskLoss: pick(0, 0, 0, 0, 1, crash),
    },
    ...(oneIn(4) && { crashing: ['node'] }),
    bounds: {
      nodeTerm: atMost<Subject, RoleName>(hasTimers ? 1 : 1 + below(2), 'node', ({ term }) => term),
      hubTerm: atMost<Subject, RoleName>(1, 'hub', ({ term }) => term),
      ...(oneIn(6) && {
        facts: atMostOverall<Subject>(1, (_, { history }) => history?.seen.size ?? 0),
      }),
      ...(oneIn(12) && {
        down: atMostOverall<Subject>(1, ({ node }, { isUp }) => node.count((_, id) => !isUp(id))),
      }),
      ...(oneIn(8) && {
        raised: atMostOverall<Subject>(1, ({ node }) => node.count(({ term }) => term > 0)),
      }),
    },
  });
}
