// A random protocol over sockets, as plain data that both the checker and the naive search interpret.
import { type RandomSource, times } from '../random-source.ts';

export type Kind = 'm' | 'n';

/** `back` is the sender of a message or the peer of a notice, and otherwise like `across`: all processes of the other role. */
export type Target = 'back' | 'across' | 'peers' | 'self';

/** A message to send, or the closing of a connection. */
export type Output = readonly [Target, Kind | 'close'];

export interface Effect {
  readonly next: number;
  readonly outputs: readonly Output[];
}

/** The effect for each local state, which is a number below `VALUES`. */
export type Reaction = readonly (Effect | undefined)[];

export interface RolePlan {
  readonly isDurable: boolean;
  readonly first: Effect;
  readonly act: Reaction;
  readonly recover: Reaction;
  readonly on: Readonly<Record<Kind, Reaction>>;
  readonly onDisconnect: { readonly closed: Reaction; readonly reconnected: Reaction } | undefined;
}

export type Fault = 'disconnect' | 'overtake' | 'crash' | 'restart' | 'tornWrite' | 'loss';

/** There is one process of role b. */
export interface Plan {
  readonly countOfA: number;
  readonly roles: Readonly<Record<'a' | 'b', RolePlan>>;
  readonly crashing: 'a' | 'b';
  readonly connections: readonly Kind[];
  readonly budget: Readonly<Record<Fault, number>>;
  /** An unordered network has crashes, but no other way to end a connection. */
  readonly network: 'fifo' | 'unordered';
  /** If true, equal messages and notices merge, and a channel holds `inFlight` messages. Otherwise, `inFlight` is a bound. */
  readonly isMerged: boolean;
  readonly inFlight: number;
}

export const VALUES = 3;

/** Some rules matter only while several ended connections have unread messages, which random outputs rarely achieve. */
const redials = (count: number): Output[] =>
  times(count, (index) => ['back', index % 2 === 0 ? 'm' : 'close']);

interface Abilities {
  readonly mayClose: boolean;
  readonly mayHaveHandler: boolean;
}

function drawRole(random: RandomSource, { mayClose, mayHaveHandler }: Abilities): RolePlan {
  const { below, oneIn, pick } = random;
  const output = (closes: boolean): Output =>
    closes && oneIn(2)
      ? [pick('back', 'back', 'back', 'across', 'peers'), 'close']
      : [pick('back', 'back', 'back', 'across', 'peers', 'self'), pick('m', 'm', 'n')];
  // A role that closes again and again piles up notices, so most closers never return to an earlier state.
  const onlyRises = mayClose && !oneIn(4);
  const effect = (value: number): Effect => {
    const next = onlyRises ? Math.min(value + pick(0, 1, 1), VALUES - 1) : below(VALUES);
    const closes = mayClose && (!onlyRises || next > value);
    if (closes && oneIn(3))
      return { next, outputs: redials(pick(3, 5, 6, 6)).slice(pick(0, 0, 1)) };
    const count = closes ? pick(1, 2, 2, 3) : pick(0, 1, 1, 1, 2);
    return { next, outputs: times(count, () => output(closes)) };
  };
  const reaction = (rarity: number): Reaction =>
    times(VALUES, (value) => (oneIn(rarity) ? effect(value) : undefined));
  const hasHandler = mayHaveHandler && !oneIn(5);
  return {
    isDurable: oneIn(2),
    first: { next: 0, outputs: times(pick(0, 0, 1, 1, 2), () => ['across', pick('m', 'm', 'n')]) },
    act: reaction(4),
    recover: reaction(2),
    on: { m: reaction(2), n: reaction(3) },
    onDisconnect: hasHandler ? { closed: reaction(1), reconnected: reaction(2) } : undefined,
  };
}

/** Two closers rarely fit into a small search. */
const drawRoles = (random: RandomSource, abilities: Abilities): Plan['roles'] => ({
  a: drawRole(random, abilities),
  b: drawRole(random, { ...abilities, mayClose: abilities.mayClose && random.oneIn(3) }),
});

export function drawPlan(random: RandomSource): Plan {
  const { oneIn, pick } = random;
  const hasOnlyCrashes = oneIn(5);
  const network = hasOnlyCrashes && oneIn(3) ? 'unordered' : 'fifo';
  const isOrdered = network === 'fifo';
  const abilities = { mayClose: isOrdered && oneIn(2), mayHaveHandler: !hasOnlyCrashes };
  const roles = drawRoles(random, abilities);
  const [countOfA, isMerged] = [pick(1, 1, 1, 2), isOrdered && oneIn(4)];
  const crash = hasOnlyCrashes ? pick(1, 1, isOrdered ? 2 : 1) : pick(0, 0, 1);
  const breaks = isMerged && oneIn(2) ? Infinity : pick(abilities.mayClose ? 0 : 2, 1);
  const initialMessages = countOfA * (roles.a.first.outputs.length + roles.b.first.outputs.length);
  return {
    countOfA,
    roles,
    crashing: pick('a', 'b'),
    connections: oneIn(3) ? ['m'] : ['m', 'n'],
    budget: {
      disconnect: hasOnlyCrashes ? 0 : breaks,
      overtake: isOrdered ? pick(0, 1, 1, 2) : 0,
      crash,
      restart: crash * pick(0, 1, 1),
      tornWrite: Math.min(crash, pick(0, 1)),
      loss: Number(oneIn(8)),
    },
    network,
    isMerged,
    inFlight: isMerged ? pick(1, 2) : Math.max(initialMessages, pick(2, 3)),
  };
}
