import { inEveryOrder, invariant, type Spec, spec } from 'holds';

class Wallet {
  credits = 0;
  async credit() {
    this.credits++;
  }
}

interface Clients {
  readonly wallet: Pick<Wallet, 'credit'>;
}

/** Its interval is quiet, and the violation comes in the step that ends its last request. */
function server({ wallet }: Clients) {
  setInterval(() => {}, 60_000).unref();
  return { credit: () => wallet.credit() };
}

const PROPERTY = 'the wallet is credited once';

export const specs: readonly Spec[] = [
  spec(inEveryOrder({ name: 'wallet', world: { wallet: new Wallet() }, tasks: { server } }), {
    about: 'a server with a quiet interval runs twice, although the budget allows for three runs',
    faults: { lateStart: 0, slowCall: 0, duplication: 0 },
    properties: [invariant(PROPERTY, ({ wallet }) => wallet.credits < 2)],
    variants: { duplicate: { set: { duplication: 2 }, violates: PROPERTY } },
  }),
];
