import { List } from 'immutable';
import { type Context, integer, vocabulary } from '../checker/index.ts';

export type Message =
  | { readonly kind: 'parcel'; readonly name: string }
  | { readonly kind: 'thanks' };

const { role, protocol, step, send, sendAll, start } = vocabulary<
  Message,
  'depot' | 'carrier',
  'rest'
>();

const depot = role<List<string>>({
  initial: () => List(),
  durable: 'everything',
  on: {
    parcel: (parcels, { from, name }) => step(parcels.push(name), send(from, { kind: 'thanks' })),
  },
});

const bringing = ({ all }: Context<'depot'>, name: string) =>
  sendAll(all('depot'), { kind: 'parcel', name });

const carrier = role<'away' | 'waiting' | 'done' | 'rested'>({
  initial: () => 'away',
  actions: {
    bring: (at, context) =>
      at === 'away' &&
      ['book', 'lamp'].map((name) => step('waiting', bringing(context, name)).withChoice(name)),
  },
  on: { thanks: () => step('done', start('rest', 1)) },
  timers: { rest: () => step('rested') },
});

/** Carriers bring parcels to a depot, each one of its choice. */
export const depots = protocol({
  name: 'depot',
  parameters: { carriers: integer(2, { from: 1, to: 3 }) },
  roles: ({ carriers }) => ({
    depot: { count: 1, role: depot },
    carrier: { count: carriers, symmetric: true, role: carrier },
  }),
});
