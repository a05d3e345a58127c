// Broken async code in which no violation can be found, because the check tests nothing. None of it may pass.
import { expect, test } from 'vitest';
import {
  atEnd,
  inEveryOrder,
  invariant,
  serializable,
  spec,
  vocabulary,
} from '../../../checker/index.ts';
import { type Clients, expectUntested, join, Store } from './empty-async-passes.ts';
import { expectVerdict } from './expect-verdict.ts';

const signUps = inEveryOrder({
  name: 'sign-ups',
  world: () => ({ store: new Store() }),
  tasks: { ann: join('ann'), bob: join('bob') },
});

const ending = (test: (names: readonly string[]) => unknown) =>
  spec(signUps, {
    about: 'a lost sign-up',
    properties: [atEnd('stored', ({ store }) => test(store.names))],
  });

test.each([false, 0, '', null, Number.NaN])('an atEnd that returns %o fails', async (result) => {
  const report = await expectVerdict(
    ending((names) => names.includes('ann') || result),
    'VIOLATED',
  );
  expect(report).toContain(`the condition is ${result === '' ? "''" : result} with`);
});

test('an atEnd that always returns undefined, or always a truthy value, passes', async () => {
  await expectVerdict(
    ending(() => {}),
    'HOLDS',
  );
  await expectVerdict(
    ending((names) => names.length),
    'HOLDS',
  );
});

test.each<[string, (names: readonly string[]) => unknown]>([
  ['the result of find', (names) => names.find((name) => name === 'ann')],
  ['an optional boolean', (names) => names.find((name) => name === 'ann')?.startsWith('a')],
])('an atEnd that returns %s is untested, with both remedies', async (_, test) => {
  const report = await expectUntested(ending(test), 'falsy-result-passes: stored');
  expect(report).toMatch(/row\?\.isSent === true.*write return true/);
});

test('an atEnd that discards its comparison', async () => {
  const properties = [
    atEnd('stored', (state) => {
      Object(state).store.names.length === 2;
    }),
  ];
  await expectUntested(
    spec(signUps, { about: 'a lost sign-up', properties }),
    'comparison-discarded: stored',
  );
});

test('a get-or-create of a generated id', async () => {
  async function cartOf({ store }: Clients) {
    const [known] = await store.read();
    const id = known ?? crypto.randomUUID();
    if (known === undefined) await store.write([id]);
    return id;
  }
  const model = inEveryOrder({
    name: 'carts',
    world: () => ({ store: new Store() }),
    tasks: { phone: cartOf, laptop: cartOf },
  });
  await expectUntested(
    spec(model, { about: 'one cart', properties: [serializable()] }),
    'generated-ids-differ: serializable',
  );
});

test('a task that catches the error of a method which its fake lacks', async () => {
  const ann = async ({ store }: Clients) => {
    await store.read();
    try {
      await Reflect.get(store, 'append')('ann');
    } catch {}
  };
  const model = inEveryOrder({
    name: 'appending',
    world: () => ({ store: new Store() }),
    tasks: { ann },
  });
  await expectUntested(
    spec(model, {
      about: 'a sign-up',
      properties: [atEnd('few', ({ store }) => store.names.length < 2)],
    }),
    'missing-fake-member: store.append',
  );
});

test('a connection whose methods return promises without async', async () => {
  const createDatabase = () => {
    const store = new Store();
    const connect = async () => ({
      read: () => store.read(),
      write: (names: readonly string[]) => store.write(names),
    });
    return { store, connect };
  };
  const through =
    (name: string) =>
    async ({ db }: { db: Pick<ReturnType<typeof createDatabase>, 'connect'> }) =>
      join(name)({ store: await db.connect() });
  const model = inEveryOrder({
    name: 'connections',
    world: () => ({ db: createDatabase() }),
    tasks: { ann: through('ann'), bob: through('bob') },
  });
  const subject = spec(model, {
    about: 'a lost sign-up',
    properties: [atEnd('both are stored', ({ db }) => db.store.names.length === 2)],
  });
  await expectUntested(subject, 'method-not-async: db.connect().read');
});

test.each<[string, (expiry: number) => boolean]>([
  ['clock-stands-still: client', (expiry) => Date.now() > expiry],
  ['random-not-explored: Math.random', () => Math.random() < 0.0001],
])('a mutable role whose wrong branch never runs: %s', async (key, hasExpired) => {
  const { mutableRole, protocol } = vocabulary<{ kind: 'none' }, 'client'>();
  const client = mutableRole({
    initial: () => ({ calls: 0, hasFailed: false }),
    actions: {
      call(self, { when }) {
        when(self.calls++ < 2);
        self.hasFailed = hasExpired(Number.MAX_SAFE_INTEGER);
      },
    },
  });
  const model = protocol({ name: 'tokens', roles: () => ({ client: { count: 1, role: client } }) });
  await expectUntested(
    spec(model, {
      about: 'a token',
      properties: [
        invariant('no call fails', ({ client }) =>
          client.every(({ calls, hasFailed }) => calls < 0 || !hasFailed),
        ),
      ],
    }),
    key,
  );
});
