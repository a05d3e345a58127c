import { freshModules, inEveryOrder, invariant, spec } from 'holds';

class FakeDb {
  holders: { [seat: string]: string } = {};
  async holderOf(seat: string) { return this.holders[seat]; }
  async give(seat: string, by: string) { this.holders[seat] = by; }
}

const seats = inEveryOrder({
  name: 'seats',
  world: { db: new FakeDb() },
  tasks: {
    server: ({ db }) => {
      const url = new URL('../src/seats.ts', import.meta.url);
      const { take } = freshModules<typeof import('../src/seats.ts')>(url, { './db.ts': { db } });
      return { ann: () => take('7A', 'ann'), bob: () => take('7A', 'bob') };
    },
  },
});

export const seatsSpec = spec(seats, {
  about: 'two guests want the same seat',
  properties: [
    invariant(
      'a seat is assigned once',
      ({ server: { ann, bob } }) => ann?.result !== 'yours' || bob?.result !== 'yours',
    ),
  ],
});
