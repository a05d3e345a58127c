// The random roles of tiny protocols.
import { Record } from 'immutable';
import { type Context, type Outcome, type ProcessId, vocabulary } from '../../../checker/index.ts';
import type { Send, TimerChange } from '../../../checker/language/model/effects.ts';
import { allOf, asActions, type RandomSource, times } from './random-source.ts';

export type RoleName = 'a' | 'b';
type Timer = 't' | 'u';
export type Message = { readonly kind: 'm' | 'n'; readonly value: number };
type Received = Message & { readonly from: ProcessId };
export type Known = Context<RoleName, Timer>;

export interface Local {
  readonly x: number;
  readonly y: number;
  readonly peer: ProcessId | null;
}

export const { protocol, role, send, sendAll, start, step, stop } = vocabulary<
  Message,
  RoleName,
  Timer
>();

export const FIRST: Local = { x: 0, y: 0, peer: null };
const LocalRecord = Record(FIRST, 'Local');

/** The features that the roles of a protocol have. */
export interface Features {
  readonly hasTimers: boolean;
  readonly hasAlphabet: boolean;
  /** Whether steps may lower a field, so that states recur. Otherwise each step raises one, and every execution ends. */
  readonly isCyclic: boolean;
}

type Effect = (context: Known, message?: Received) => readonly (Send<Message> | TimerChange)[];
type Reaction = (local: Local, context: Known, message?: Received) => Outcome<Local, Message>;

export function localAtom({ pick }: RandomSource): (local: Local) => boolean {
  const [field, value] = [pick('x', 'y'), pick(0, 1, 1, 2)];
  return (local) => local[field] === value;
}

const messageOf = ({ pick }: RandomSource): Message => ({
  kind: pick('m', 'n'),
  value: pick(1, 2),
});

function effectOf(random: RandomSource, { hasTimers }: Features): Effect {
  const { below, oneIn, pick } = random;
  const [to, message, next] = [pick('a', 'b'), messageOf(random), messageOf(random)];
  const [timer, ticks] = [pick('t', 't', 'u'), below(3)];
  if (hasTimers && oneIn(2))
    return pick<Effect>(
      () => [start(timer, ticks)],
      () => [start(timer, ticks)],
      () => [stop(timer)],
    );
  const others = ({ all, self }: Known) => all(to).filter((id) => id !== self);
  return pick<Effect>(
    () => [],
    (context) => sendAll(others(context), message),
    (context) => sendAll(others(context), message),
    (context) => [...sendAll(others(context), message), ...sendAll(others(context), next)],
    ({ self }, received) => [send(received?.from ?? self, message)],
    (_, received) => (received ? [send(received.from, message)] : []),
  );
}

function reactionOf(
  random: RandomSource,
  features: Features,
  made: (local: Local) => Local,
): Reaction {
  const { below, oneIn, pick } = random;
  const guard = allOf(pick(0, 0, 1), () => localAtom(random));
  const [field, value, effect] = [pick('x', 'y'), 1 + below(2), effectOf(random, features)];
  const [copies, remembers, branches] = [oneIn(3), oneIn(5), oneIn(8)];
  const [resets, waits] = [features.isCyclic && oneIn(2), features.hasTimers && oneIn(5)];
  return (local, context, message) => {
    const { x, y, peer } = local;
    const raised = copies && message ? message.value : value;
    if (!guard(local, undefined) || (waits && context.remaining('t') === 1)) return false;
    if (local[field] >= raised) return resets && step(made({ x, y, peer, [field]: 0 }));
    const next = made({ x, y, peer: remembers && message ? message.from : peer, [field]: raised });
    const taken = step(next, effect(context, message));
    return branches ? [taken, step(made({ x, y, peer, [field]: 2 }))] : taken;
  };
}

/** Draws the two roles of a protocol. Role `a` has `count` processes, and role `b` has one. */
export type DrawRoles = (
  random: RandomSource,
  features: Features,
) => { readonly a: TinyRole; readonly b: TinyRole; readonly count: number };

type TinyRole = ReturnType<typeof role<Local>>;

/** Roles whose handlers and actions are all random. */
export const reactingRoles: DrawRoles = (random, features) => {
  const count = random.pick(1, 1, 1, 1, 2, 2, 2, 3);
  return {
    a: reactingRole(random, features, count === 1 ? 1 : random.below(2)),
    b: reactingRole(random, features, random.pick(1, 1, 2)),
    count,
  };
};

function reactingRole(random: RandomSource, features: Features, actions: number) {
  const { below, oneIn, pick } = random;
  const made = pick<(local: Local) => Local>((local) => local, LocalRecord);
  const spontaneous = () => {
    const react = reactionOf(random, features, made);
    return (local: Local, context: Known) => react(local, context);
  };
  const handler = () => {
    const react = reactionOf(random, features, made);
    return (local: Local, message: Received, context: Known) => react(local, context, message);
  };
  const [opening, starts, lie] = [
    effectOf(random, { ...features, hasTimers: false }),
    below(8),
    messageOf(random),
  ];
  return role<Local>({
    initial: (context) => {
      if (starts === 0) return [step(made(FIRST)), step(made({ ...FIRST, y: 1 }))];
      return starts === 1 ? step(made(FIRST), opening(context)) : made(FIRST);
    },
    actions: asActions(times(actions, spontaneous)),
    on: { m: handler(), n: handler() },
    ...(oneIn(2) && { durable: pick<readonly 'x'[] | 'everything'>(['x'], ['x'], 'everything') }),
    ...(oneIn(3) && { recover: spontaneous() }),
    ...(features.hasAlphabet && { alphabet: () => [lie] }),
    ...(features.hasTimers && {
      timers: { t: spontaneous(), u: spontaneous() },
      initialTimers: pick({}, {}, { t: 1 }, { t: 2 }, { t: 1, u: 2 }),
      durableTimers: pick([], ['t']),
    }),
  });
}
