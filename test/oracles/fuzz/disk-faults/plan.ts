// Random protocols with disks, as plain data that both the checker and a naive search can run.
import { type RandomSource, times } from '../random-source.ts';

export const FIELDS = ['a', 'b', 'c'] as const;
export type Field = (typeof FIELDS)[number];
export type Local = Readonly<Record<Field, number>>;
export const EMPTY: Local = { a: 0, b: 0, c: 0 };

/** It is enabled while `guard` is 0, and then sets that field too. Messages go to the next process. */
export interface Reaction {
  readonly guard: Field;
  readonly writes: Partial<Local>;
  readonly sends: readonly ('m' | 'n')[];
  readonly startsTimer: boolean;
}

export const sumOf = ({ a, b, c }: Local): number => a + b + c;

/** The local state after a reaction; undefined if it is disabled. */
export const react = ({ guard, writes }: Reaction, local: Local): Local | undefined =>
  local[guard] === 0 ? { ...local, ...writes, [guard]: 1 } : undefined;

/** The measure of the bound on each process. */
export const sizeOf = ({ isSkewed }: Plan, local: Local): number =>
  isSkewed && local.a > local.b ? 9 : sumOf(local);

export type Plan = ReturnType<typeof drawPlan>;

export function drawPlan({ below, oneIn, pick }: RandomSource) {
  const reaction = (): Reaction => ({
    guard: pick(...FIELDS),
    writes: Object.fromEntries(times(1 + below(2), () => [pick(...FIELDS), pick(0, 1, 1, 2)])),
    sends: times(pick(0, 0, 1, 1, 2), () => pick('m', 'n')),
    startsTimer: oneIn(4),
  });
  const durable = pick<readonly Field[]>(['a'], ['a', 'b'], ['b', 'a'], FIELDS, FIELDS);
  const ranks = durable.map(() => below(5));
  const crash = pick(1, 1, 2, Infinity);
  return {
    processes: pick(1, 1, 2),
    isRecord: oneIn(4),
    durable,
    isEverything: durable === FIELDS && oneIn(2),
    hasDurableTimer: oneIn(2),
    order: times(3, (rank) => durable.filter((_, index) => ranks[index] === rank)),
    action: reaction(),
    timer: reaction(),
    on: { m: reaction(), n: reaction() },
    recover: oneIn(4) ? reaction() : undefined,
    isFifo: oneIn(2),
    hasConnections: oneIn(3),
    budget: {
      crash,
      restart: pick(0, 1, crash),
      tornWrite: pick(0, 1, 1, 2, Infinity),
      diskLoss: pick(0, 0, 1, Infinity),
    },
    bounds: { inFlight: pick(1, 2), each: pick(2, 3, 6), overall: pick(2, 3, 12) },
    /** Each gives an invariant: no process has this local state. */
    forbidden: times(4, (): Local => ({ a: below(2), b: below(2), c: pick(0, 0, 1, 2) })),
    /** Whether the bound on each process also prunes `a > b`, which a torn write may bring about although its step does not. */
    isSkewed: oneIn(3),
  };
}
