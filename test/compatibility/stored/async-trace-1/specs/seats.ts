import { freshModules, inEveryOrder, invariant, reachable, type Spec, spec } from 'holds';

class FakeDb {
  holders: { [seat: string]: string } = {};

  async holderOf(seat: string) {
    return this.holders[seat];
  }
  async give(seat: string, to: string) {
    this.holders[seat] = to;
  }
}

const seats = inEveryOrder({
  name: 'seats',
  parameters: { claimsFirst: true },
  world: { db: new FakeDb() },
  tasks: {
    server: ({ db }, { claimsFirst }) => {
      const url = new URL('../src/seats.ts', import.meta.url);
      const { take, claimed } = freshModules<typeof import('../src/seats.ts')>(url, {
        './db.ts': { db },
      });
      return {
        ann: () => take('7A', 'ann', claimsFirst),
        bob: () => take('7A', 'bob', claimsFirst),
        eve: () => take('7B', 'eve', claimsFirst),
        get claims() {
          return claimed.size;
        },
      };
    },
  },
});

export const seatsSpec: Spec = spec(seats, {
  about: 'requests that share the memory of a server',
  properties: [
    invariant(
      'a seat is given once',
      ({ server: { ann, bob } }) => ann?.result !== 'yours' || bob?.result !== 'yours',
    ),
    reachable('both seats are claimed', ({ server }) => server.claims === 2),
  ],
  variants: { 'claims-late': { set: { claimsFirst: false }, violates: 'a seat is given once' } },
});
