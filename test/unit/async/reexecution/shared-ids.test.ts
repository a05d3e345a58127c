import { expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import { inEveryOrder, serializable, spec } from '../../../../checker/index.ts';

class Shop {
  key: string | null = null;
  readonly charges: { key: string }[] = [];

  async loadKey() {
    return this.key;
  }
  async saveKey(key: string) {
    this.key = key;
    return key;
  }
  async saveKeyIfAbsent(key: string) {
    this.key ??= key;
    return this.key;
  }
  async charge(key: string) {
    this.charges.push({ key });
  }
}

type Client = Omit<Shop, 'key' | 'charges'>;

const racyKey = async (shop: Client) => (await shop.loadKey()) ?? shop.saveKey(crypto.randomUUID());

test.each<[string, (shop: Client) => Promise<void>, string[]]>([
  ['a racy key', async (shop) => shop.charge(await racyKey(shop)), ['generated-ids-differ']],
  [
    'a racy key inside other text',
    async (shop) => shop.charge(`charge:${await racyKey(shop)}:${Date.now()}`),
    ['generated-ids-differ'],
  ],
  [
    'an atomic key',
    async (shop) => shop.charge(await shop.saveKeyIfAbsent(crypto.randomUUID())),
    [],
  ],
  ['a key for each charge', (shop) => shop.charge(crypto.randomUUID()), []],
])('serializable compares the stored ids of two charges with %s', async (about, pay, codes) => {
  const click = ({ shop }: { shop: Client }) => pay(shop);
  const tasks = { first: click, second: click };
  const model = inEveryOrder({ name: 'pay', world: () => ({ shop: new Shop() }), tasks });
  const { outcome, diagnostics } = await check(
    spec(model, { about, properties: [serializable()] }),
  );
  const warnings = diagnostics
    .map(({ code }) => code)
    .filter((code) => code !== 'all-changes-ignored');
  expect([outcome, ...warnings]).toEqual(['holds', ...codes]);
});
