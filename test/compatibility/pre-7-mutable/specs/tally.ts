import { invariant, reachable, type Spec, spec, vocabulary } from '../checker/index.ts';

/** Its field is private, so only `replay` can restore it. */
class Tally {
  #total = 0;

  add(amount: number) {
    this.#total += amount;
  }

  get total() {
    return this.#total;
  }
}

const { mutableRole, protocol } = vocabulary<{ kind: 'add'; amount: number }, 'peer'>();

const peer = mutableRole({
  replay: true,
  initial: () => ({ tally: new Tally(), hasAdded: false }),
  view: ({ tally }) => ({ total: tally.total }),
  actions: {
    add(p, { peers, sendAll, when, choose }) {
      when(!p.hasAdded);
      const amount = choose([1, 2]);
      p.hasAdded = true;
      p.tally.add(amount);
      sendAll(peers, { kind: 'add', amount });
    },
  },
  on: { add: ({ tally }, { amount }) => tally.add(amount) },
});

const tally = protocol({ name: 'tally', roles: () => ({ peer: { count: 2, role: peer } }) });

export const tallySpec: Spec = spec(tally, {
  about: 'a replicated sum, with replay and a view function',
  properties: [
    invariant('no sum exceeds four', ({ peer }) => peer.every(({ total }) => total <= 4)),
    reachable('both sums are four', ({ peer }) => peer.every(({ total }) => total === 4)),
  ],
  normalRun: 'both sums are four',
  variants: { duplicated: { set: { duplication: 1 }, violates: 'no sum exceeds four' } },
});
