import { type List, type Map, Set } from 'immutable';
import {
  allMaps,
  allOrders,
  allSubsets,
  behaviour,
  forEach,
  integer,
  type ProcessId,
  processes,
  rulebook,
  system,
} from '../checker/index.ts';

export const people = processes('person', 2);

interface Bench {
  /** The seat of each person; 0 is none. */
  readonly seat: Map<ProcessId, number>;
  /** Who sits down next. */
  readonly order: List<ProcessId>;
  /** Who is invited. */
  readonly guests: Set<ProcessId>;
}

const rules = rulebook({ isFree: (seat: number, taken: Set<number>) => !taken.has(seat) });

/** Invited people sit down in their order, and get up again. */
export const bench = system({
  name: 'bench',
  parameters: { seats: integer(2, { from: 1, to: 3 }) },
  rules,
  define: ({ seats }) =>
    behaviour<Bench>(
      allMaps(people, [0]).flatMap((seat) =>
        allOrders(people).map((order) => ({ seat, order, guests: Set<ProcessId>() })),
      ),
      {
        invite: forEach(
          allSubsets(people).filter((some) => some.size === 2),
          ({ guests }, some) => guests.isEmpty() && { guests: some },
        ),
        sit: forEach(people, ({ seat, order, guests }, one) =>
          order.first() === one && guests.has(one)
            ? Array.from({ length: seats }, (_, at) => at + 1)
                .filter((free) => rules.isFree(free, seat.toSet()))
                .map((free) => ({ seat: seat.set(one, free), order: order.shift() }))
            : false,
        ),
        leave: forEach(
          people,
          ({ seat, order }, one) =>
            seat.get(one) !== 0 && { seat: seat.set(one, 0), order: order.push(one) },
        ),
      },
    ),
});

/** How many sit. */
export const crowd = system({
  name: 'crowd',
  parameters: { most: integer(2, { from: 1, to: 3 }) },
  define: ({ most }) =>
    behaviour(
      { sitting: 0 },
      {
        more: ({ sitting }) => sitting < most && { sitting: sitting + 1 },
        fewer: ({ sitting }) => sitting > 0 && { sitting: sitting - 1 },
      },
    ),
});
