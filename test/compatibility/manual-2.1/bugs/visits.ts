import { inEveryOrder, invariant, spec } from 'holds';

interface Store {
  get(key: string): Promise<number | undefined>;
  set(key: string, value: number): Promise<void>;
}

class FakeStore implements Store {
  values: Record<string, number> = {};
  async get(key: string) { return this.values[key]; }
  async set(key: string, value: number) { this.values[key] = value; }
}

async function visit({ store }: { store: Store }) {
  await store.set('visits', ((await store.get('visits')) ?? 0) + 1);
}

const visits = inEveryOrder({ name: 'visits', world: { store: new FakeStore() }, tasks: { ann: visit, bob: visit } });

export const visitsSpec = spec(visits, {
  about: 'two visitors increment a counter',
  properties: [
    invariant('every visit counts', ({ store, ann, bob }) =>
      ann.at !== 'done' || bob.at !== 'done' || store.values['visits'] === 2,
    ),
  ],
});
