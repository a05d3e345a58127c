/** Two buyers oversell the last item. In each spec, some code does something else in a browser than in Node.js. */

import { inEveryOrder, invariant, type Spec, spec } from '../../../../../checker/index.ts';

class Db {
  stock = 1;
  sold = 0;
  async get(_tag: string) {
    return this.stock;
  }
  async set(stock: number) {
    this.stock = stock;
    this.sold++;
  }
}

interface Hooks {
  /** Runs between the read and the write, and says whether to buy. */
  readonly mayBuy?: () => boolean | Promise<boolean>;
  readonly tag?: () => string;
  readonly limit?: () => number;
  /** The result for a buyer who comes too late, which no counterexample has. */
  readonly refusal?: () => string;
}

function shop(name: string, hooks: Hooks): Spec {
  const { mayBuy = () => true, tag = () => '', limit = () => 1, refusal = () => 'none' } = hooks;
  async function buy({ db }: { readonly db: Pick<Db, 'get' | 'set'> }) {
    const stock = await db.get(tag());
    if (stock < 1 || !(await mayBuy())) return refusal();
    await db.set(stock - 1);
    return 'ok';
  }
  return spec(inEveryOrder({ name, world: { db: new Db() }, tasks: { alice: buy, bob: buy } }), {
    about: 'two buyers',
    properties: [invariant('sold once', ({ db }) => db.sold <= limit())],
  });
}

export const portable: Spec = shop('portable', {
  mayBuy: () => true,
  refusal: () => Buffer.from('none').toString(),
});

export const buffer: Spec = shop('buffer', { mayBuy: () => Buffer.byteLength('item') < 10 });

export const nextTick: Spec = shop('next-tick', {
  mayBuy: () => new Promise((resolve) => process.nextTick(resolve, true)),
});

export const variable: Spec = shop('variable', { mayBuy: () => process.env['SHOP_OPEN'] !== '0' });

export const nodeEnv: Spec = shop('node-env', { mayBuy: () => process.env['NODE_ENV'] === 'test' });

/** The states are the same in a browser, but the property holds. */
export const property: Spec = shop('property', {
  limit: () => (typeof Buffer === 'undefined' ? 2 : 1),
});

/** The states are the same in a browser, but a call has another argument. */
export const argument: Spec = shop('argument', { tag: () => typeof Buffer });

/** Its trace has a secret, whose placeholder in a browser is shorter. */
export const secret: Spec = shop('secret', {
  tag: () => `${process.env['SHOP_KEY']}`,
  mayBuy: () => `${process.env['SHOP_KEY']}`.length > 15,
});
