/** Models whose states are large, wide or deep. */

import { List, Map, Range } from 'immutable';
import { behaviour, integer, invariant, spec, system } from '../../../../checker/index.ts';

const parameters = { size: integer(3, { from: 1, to: 100_000 }) };

export const largeMap = spec(
  system({
    name: 'large-map',
    parameters,
    define: ({ size }) =>
      behaviour(
        { sold: 0, stock: Map(Range(0, size).map((row) => [`item-${row}`, 1])) },
        {
          sell: ({ sold, stock }) =>
            sold < 2 && { sold: sold + 1, stock: stock.set(`item-${sold}`, 0) },
        },
      ),
  }),
  {
    about: 'three states with one large table',
    properties: [
      invariant('no stock is negative', ({ stock }) => stock.every((left) => left >= 0)),
    ],
  },
);

export const manyFields = spec(
  system({
    name: 'many-fields',
    parameters,
    define: ({ size }) => {
      const all = (value: number) =>
        Object.fromEntries(Range(0, size).map((at) => [`f${at}`, value]));
      return behaviour<Record<string, number>>(all(0), { raise: () => all(1) });
    },
  }),
  { about: 'one step changes every field', properties: [invariant('low', ({ f0 }) => f0 === 0)] },
);

type Block = { readonly id: number; readonly parent: Block | null };

export const chain = spec(
  system({
    name: 'chain',
    parameters,
    define: ({ size }) =>
      behaviour<{ length: number; head: Block | null }>(
        { length: 0, head: null },
        {
          push: ({ length, head }) =>
            length < size && { length: length + 1, head: { id: length, parent: head } },
        },
      ),
  }),
  {
    about: 'each block points to its parent',
    properties: ({ size }) => [invariant('short', ({ length }) => length < size)],
  },
);

export const deepMaps = spec(
  system({
    name: 'deep-maps',
    parameters,
    define: ({ size }) => {
      const nest = (leaf: unknown) => Range(0, size).reduce((inner) => Map([[0, inner]]), leaf);
      return behaviour(
        { isDone: false, tree: nest(0) },
        { change: () => ({ isDone: true, tree: nest(1) }) },
      );
    },
  }),
  {
    about: 'the deepest JSON for its levels',
    properties: [invariant('waits', ({ isDone }) => !isDone)],
  },
);

/** Each step saves a value of 64 kB again, for each item that is in the outbox. */
export const outbox = spec(
  system({
    name: 'outbox',
    parameters,
    define: ({ size }) =>
      behaviour(
        { queue: List<string>() },
        { add: ({ queue }) => queue.size < size && { queue: queue.push('x '.repeat(2 ** 15)) } },
      ),
  }),
  {
    about: 'the outbox stays short',
    properties: ({ size }) => [invariant('short', ({ queue }) => queue.size < Math.max(size, 4))],
    variants: { long: { set: { size: 24 }, violates: 'short' } },
  },
);
