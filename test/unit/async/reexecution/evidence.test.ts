import assert from 'node:assert';
import { expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import {
  atEnd,
  inEveryOrder,
  reachable,
  type Spec,
  serializable,
  spec,
} from '../../../../checker/index.ts';

class Shop {
  cart: { id: string; status: string } | null = null;
  orders = 0;
  readonly receipts = new Map<string, number>();
  #isOpen = true;

  async get() {
    return this.cart?.id;
  }
  async set(id: string) {
    this.cart = { id, status: 'open' };
    return id;
  }
  async setIfAbsent(id: string) {
    return this.cart?.id ?? this.set(id);
  }
  async close() {
    this.#isOpen = false;
  }
  async order() {
    return this.#isOpen && ++this.orders > 0;
  }
  isClosed() {
    return !this.#isOpen;
  }
}

type Task = (
  shop: Pick<Shop, 'get' | 'set' | 'setIfAbsent' | 'close' | 'order'>,
) => Promise<unknown>;

const shopWith = (ann: Task, bob = ann) =>
  inEveryOrder({
    name: 'shop',
    world: () => ({ shop: new Shop() }),
    tasks: { ann: ({ shop }) => ann(shop), bob: ({ shop }) => bob(shop) },
  });

async function summaryOf(checked: Spec) {
  const { outcome, diagnostics } = await check(checked);
  return [outcome, ...diagnostics.map(({ code }) => code)];
}

const racy: Task = async (shop) => (await shop.get()) ?? shop.set(crypto.randomUUID());

test.each<[string, Task, string[], string[]]>([
  ['a race', racy, [], ['generated-ids-differ']],
  ['ignored results', racy, ['ann.result', 'bob.result'], []],
  ['an atomic call', (shop) => shop.setIfAbsent(crypto.randomUUID()), [], []],
  ['an id for each task', (shop) => shop.set(crypto.randomUUID()), [], []],
])('serializable on get-or-create with %s', async (about, task, ignore, codes) => {
  const checked = spec(shopWith(task), { about, properties: [serializable({ ignore })] });
  expect(await summaryOf(checked)).toEqual(['holds', ...codes]);
});

test.each<[string, (state: { shop: Shop }) => unknown, string[]]>([
  [
    'a discarded comparison',
    ({ shop }) => {
      shop.orders === 2;
    },
    ['comparison-discarded'],
  ],
  [
    'a discarded conjunction',
    async ({ shop }) => {
      shop.cart && !shop.orders;
    },
    ['comparison-discarded'],
  ],
  ['a returned comparison', ({ shop }) => shop.orders === 0, []],
  [
    'a conditional assertion',
    ({ shop }) => {
      shop.orders === 0 && assert(shop.cart !== null);
    },
    [],
  ],
])('an atEnd with %s', async (about, condition, codes) => {
  const checked = spec(shopWith(racy), { about, properties: [atEnd(about, condition)] });
  expect(await summaryOf(checked)).toEqual(['holds', ...codes]);
});

test.each<[string, (shop: Shop) => boolean]>([
  ['a field', (shop) => shop.orders === 0],
  ['a Map', (shop) => [...shop.receipts].length === 0],
  ['a private field', (shop) => shop instanceof Shop && shop.isClosed()],
])('a witness that expects a failure may read %s of a live fake', async (about, condition) => {
  const model = shopWith(
    (shop) => shop.close(),
    async (shop) => assert(await shop.order(), 'closed'),
  );
  const checked = spec(model, {
    about,
    properties: [reachable(about, ({ bob, shop }) => bob.at === 'failed' && condition(shop))],
  });
  expect((await check(checked)).outcome).toBe('holds');
});
