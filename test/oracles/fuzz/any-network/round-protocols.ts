// Tiny protocols of one role with rounds, which the pair proof can decide. Some have a flaw that contradicts the order of rounds.
import { Set } from 'immutable';
import {
  atMost,
  type Context,
  each,
  eachPair,
  eachStep,
  invariant,
  type ProcessId,
  type Property,
  reachable,
  reachableStep,
  remember,
  type Spec,
  spec,
  vocabulary,
} from '../../../../checker/index.ts';
import type { ProtocolSubject } from '../../../../checker/language/model/subject.ts';
import { type RandomSource, times } from '../random-source.ts';

type Message = { readonly kind: 'a' | 'b' | 'ask' | 'reply'; readonly round: number };
type Received = Message & { readonly from: ProcessId };
type Local = { readonly round: number; readonly x: number; readonly who: ProcessId | null };
type Fact = { readonly by: ProcessId; readonly x: number };
type Subject = ProtocolSubject<{ node: Local }, { readonly seen: Set<Fact> }>;

/**
 * `reads ahead`: a node reacts to a message of a later round without entering it. `falls back`: a step lowers the round. `forgets`: a crash
 * does. `repeats`: a message does not tell in which round it was sent. `replies early`: a node replies to a message of a later round
 * without entering it, as in a pre-vote.
 */
type Flaw = 'reads ahead' | 'falls back' | 'forgets' | 'repeats' | 'replies early' | undefined;

/** Only a flawed step or a reply leads to this value of x, so a search that skips the step misses states. */
const MARK = 3;

const { role, protocol, step, send, sendAll, start, stop } = vocabulary<Message, 'node', string>();

/** One entry of a role's table of steps. */
const ruleOf = ({ below, oneIn, pick }: RandomSource, hasTimer: boolean) => ({
  stays: oneIn(5),
  raises: oneIn(5),
  x: below(3),
  remembers: oneIn(4),
  to: below(4),
  kind: pick('a', 'b'),
  timers: hasTimer && oneIn(3) ? [oneIn(3) ? stop('t') : start('t', below(2))] : [],
});

const changedBy = (
  rule: ReturnType<typeof ruleOf>,
  local: Local,
  from: ProcessId | null,
): Local => ({
  round: local.round + Number(rule.raises),
  x: rule.raises ? rule.x : Math.max(local.x, rule.x),
  who: rule.remembers ? from : local.who,
});

/** A function that returns no step, one or two, by the field x and a number below 4. */
function reactionOf(random: RandomSource, idle: number, hasTimer: boolean, flaw: Flaw) {
  const { below, oneIn } = random;
  const table = times(16, () =>
    times(below(100) < idle ? 0 : oneIn(8) ? 2 : 1, () => ruleOf(random, hasTimer)),
  );
  return (local: Local, { peers }: Context<'node'>, from: ProcessId | null = null, situation = 0) =>
    table[4 * situation + local.x]!.map((rule) => {
      const next = rule.stays ? local : changedBy(rule, local, from);
      const receivers = [[], from ? [from] : peers, peers, next.who ? [next.who] : []][rule.to]!;
      const round = flaw === 'repeats' && rule.kind === 'b' ? 0 : next.round;
      return step(next, sendAll(receivers, { kind: rule.kind, round }), rule.timers);
    });
}

/**
 * For each value of x, whether a node only replies, and how. Some replies provoke further ones, and a few go to all peers, which the proof
 * must notice.
 */
function replierOf({ oneIn, pick }: RandomSource) {
  const table = times(4, (x) => ({
    replies: x === 0 ? !oneIn(6) : oneIn(2),
    isSilent: x > 0 && oneIn(2),
    kind: pick('reply', 'reply', 'reply', 'b', 'ask'),
    tellsOwnRound: oneIn(3),
    isToAll: oneIn(10),
  }));
  return (local: Local, { from, round }: Received, { peers }: Context<'node'>) => {
    const { replies, isSilent, kind, tellsOwnRound, isToAll } = table[local.x]!;
    const reply = { kind, round: tellsOwnRound ? local.round : round };
    const sends = isToAll ? sendAll(peers, reply) : send(from, reply);
    return replies && step(local, isSilent ? [] : sends);
  };
}

function roleOf(random: RandomSource, count: number, flaw: Flaw) {
  const { below, oneIn, pick } = random;
  const hasTimer = count === 2 && oneIn(flaw === 'replies early' ? 10 : 3);
  const idle = (count === 2 && !hasTimer && flaw !== 'replies early' ? 45 : 65) + below(25);
  const reaction = () => reactionOf(random, idle, hasTimer, flaw);
  const handler = () => {
    const react = reaction();
    const replier = flaw === 'replies early' && replierOf(random);
    return (local: Local, message: Received, context: Context<'node'>) => {
      const { from, round } = message;
      const early = round > local.round && replier && replier(local, message, context);
      if (early) return early;
      if (round > local.round && flaw === 'reads ahead' && local.x === 0)
        return step({ ...local, x: MARK });
      const own = round > local.round ? { round, x: 0, who: null } : local;
      return react(own, context, from, 2 * Number(round < own.round) + Number(own.who === from));
    };
  };
  const spontaneous = () => {
    const react = reaction();
    return (local: Local, context: Context<'node'>) => react(local, context);
  };
  const greeting = ({ peers }: Context<'node'>, round: number) =>
    sendAll(peers, { kind: 'a', round });
  const first: Local = { round: 0, x: 0, who: null };
  const second = count === 2 && oneIn(6) && { ...first, round: below(2), x: 1 };
  const raise = flaw === 'replies early' ? 1 : pick(0, 1, 1);
  // The same question is asked in every round, so a reply to it is early only in some executions.
  const question = flaw === 'replies early' ? { x: below(6), reply: replierOf(random) } : undefined;
  return role<Local>({
    initial: (context) => (second ? [step(first), step(second, greeting(context, 0))] : first),
    durable:
      flaw === 'forgets'
        ? ['x']
        : pick<(keyof Local)[]>(['round'], ['round', 'x'], ['round', 'who']),
    actions: {
      go: spontaneous(),
      begin: (local, context) =>
        local.x === 0 &&
        step(
          { ...local, round: local.round + raise, x: 1 },
          greeting(context, local.round + raise),
        ),
      ask: (local, { peers }) =>
        local.x === question?.x && step(local, sendAll(peers, { kind: 'ask', round: 0 })),
      fall: (local) =>
        flaw === 'falls back' && local.round > 0 && step({ ...local, round: 0, x: MARK }),
    },
    on: {
      a: handler(),
      b: handler(),
      ask: (local, message, context) => question?.reply(local, message, context) || step(local),
      reply: (local, { round }) => step({ ...local, round: Math.max(local.round, round), x: MARK }),
    },
    ...(oneIn(4) && { recover: spontaneous() }),
    ...(hasTimer && {
      timers: { t: spontaneous() },
      initialTimers: oneIn(2) ? { t: 1 } : {},
      durableTimers: oneIn(2) ? ['t'] : [],
    }),
  });
}

function propertyOf({ below, pick }: RandomSource, name: string): Property<Subject> {
  const condition = () => {
    const [round, x] = [below(2), below(4)];
    return (local: Local) => local.round === round && local.x === x;
  };
  const [first, second, third, facts] = [condition(), condition(), condition(), 1 + below(2)];
  const cause = pick('act', 'deliver', 'crash', 'restart', 'timer');
  return pick<() => Property<Subject>>(
    () =>
      invariant(
        name,
        each('node', (one, { world }) => !first(one) || world.history.seen.size < facts),
      ),
    () =>
      invariant(
        name,
        eachPair('node', (one, other) => !first(one) || !second(other)),
      ),
    () =>
      invariant(
        name,
        eachPair('node', (one, other, about) => !first(one) || other.who !== about.first),
      ),
    () => reachable(name, ({ node }) => node.some(first) && node.some(second) && node.some(third)),
    () => reachable(name, ({ node }) => node.every(first)),
    () => reachable(name, ({ node }, { isUp }) => node.some((one, id) => first(one) && !isUp(id))),
    () =>
      reachableStep(
        name,
        eachStep('node', (_, after, { kind }) => first(after) && kind === cause),
      ),
  )();
}

/** Often, only steps that leave their cells witness this. */
const entersRound = reachableStep<Subject>(
  'an action raises a round',
  eachStep(
    'node',
    (before, after, { kind }) => kind === 'act' && after.round > before.round && before.x === 1,
  ),
);

export const earlyReplySpec = (random: RandomSource): Spec => roundSpec(random, 'replies early');

export function roundSpec(random: RandomSource, chosen?: Flaw): Spec {
  const { oneIn, pick } = random;
  const count = chosen && !oneIn(3) ? 2 : pick(2, 2, 3);
  const flaw =
    chosen ?? (oneIn(4) ? pick('reads ahead', 'falls back', 'forgets', 'repeats') : undefined);
  const roles = { node: { count, symmetric: true, role: roleOf(random, count, flaw) } };
  const noted = times(16, () => oneIn(4));
  const model = remember(protocol({ name: 'rounds', roles: () => roles }), {
    facts: { seen: Set<Fact>() },
    by: {
      node: (before, { x }, by) => ({
        seen: before.x < x && noted[4 * before.x + x] === true && { by, x },
      }),
    },
  });
  // Replies add many sets of messages, so most of those protocols get no faults.
  const crash =
    chosen && !oneIn(3) ? 0 : pick<number | 'unlimited'>(0, 1, count === 2 ? 2 : 0, 'unlimited');
  const maxRound = atMost<Subject, 'node'>(
    count === 2 ? pick(1, 1, 2) : 1,
    'node',
    ({ round }) => round,
  );
  return spec<Subject, unknown, string>(model, {
    about: 'a tiny protocol with rounds',
    properties: [...times(5, (index) => propertyOf(random, `p${index}`)), entersRound],
    network: 'any',
    faults: {
      crash,
      restart: pick(0, 1, crash, crash, crash),
      tornWrite: pick(0, 1, crash),
      diskLoss: pick(0, 0, 0, 0, 0, 0, 0, 1),
    },
    // The first measure is then seldom an order.
    bounds: {
      ...(oneIn(5) && { maxX: atMost<Subject, 'node'>(MARK, 'node', ({ x }) => x) }),
      maxRound,
    },
  });
}
