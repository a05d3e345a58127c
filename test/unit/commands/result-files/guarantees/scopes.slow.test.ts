import assert from 'node:assert';
import { expect, test } from 'vitest';
import { compareGuarantees } from '../../../../../checker/commands/result-files/guarantees/compare-guarantees.ts';
import { guaranteesOf } from '../../../../../checker/commands/result-files/guarantees/guarantees-of.ts';
import {
  adversary,
  anyStep,
  behaviour,
  each,
  eventually,
  forEach,
  inEveryOrder,
  integer,
  invariant,
  processes,
  type Spec,
  serializable,
  spec,
  system,
  vocabulary,
  weak,
} from '../../../../../checker/index.ts';
import { configureScopes } from '../../../../../checker/language/spec/configuration.ts';
import type { GuaranteeChange } from '../../../../../checker/output/report/guarantees/changes.ts';
import { run } from '../../cli/fake-io.ts';

const { mutableRole, protocol, role, send, step } = vocabulary<{ kind: 'ack' }, 'node'>();
const about = 'an example';
const parameters = { size: integer(2, { from: 2, to: 4 }) };
const SCOPES = { two: {}, three: { size: 3 } };

type Stock = { stock: number };
const clamp = ({ stock }: Stock) => ({ stock: Math.max(0, stock) });

interface Shop {
  readonly count?: (size: number) => number;
  readonly limit?: (size: number) => number;
  readonly hasView?: (size: number) => boolean;
  readonly scopes?: Readonly<Record<string, { readonly size?: number }>>;
  readonly property?: string;
}

function shop({
  count = Number,
  limit = () => 1,
  hasView,
  scopes = SCOPES,
  property = 'small',
}: Shop = {}): Spec {
  const node = (size: number) =>
    mutableRole({ initial: () => ({ stock: 1 }), ...(hasView?.(size) && { view: clamp }) });
  const model = protocol({
    name: 'shop',
    parameters,
    roles: ({ size }) => ({ node: { count: count(size), role: node(size) } }),
  });
  return spec(model, {
    about,
    scopes,
    properties: ({ size }) => {
      const most = limit(size);
      return [
        invariant(
          property,
          each('node', ({ stock }) => stock <= most),
        ),
      ];
    },
  });
}

class Shelf {
  left = 3;
  async take() {
    return --this.left;
  }
}

type Task = (world: { shelf: Pick<Shelf, 'take'> }) => Promise<unknown>;
const take: Task = ({ shelf }) => shelf.take();

const buyers = (tasks: { ann: Task; bob?: Task; eve?: Task }): Spec =>
  spec(inEveryOrder({ name: 'buyers', world: { shelf: new Shelf() }, tasks }), {
    about,
    properties: [invariant('not oversold', ({ shelf }) => shelf.left >= 0)],
  });

const serial = (ignores: (size: number) => boolean): Spec =>
  spec(
    inEveryOrder({
      name: 'serial',
      parameters,
      world: () => ({ shelf: new Shelf() }),
      tasks: { take },
    }),
    {
      about,
      scopes: SCOPES,
      properties: ({ size }) => [serializable({ ignore: ignores(size) ? ['shelf.left'] : [] })],
    },
  );

const threads = (count: number): Spec =>
  spec(
    system({
      name: 'threads',
      define: () =>
        behaviour({ x: 0 }, { set: forEach(processes('thread', count), () => ({ x: 1 })) }),
    }),
    { about, properties: [invariant('small', ({ x }) => x < 2)] },
  );

type Field = 'term' | 'vote';
type Order = readonly (Field | readonly Field[])[];

function storing(order: Order, faults = {}, wrong: Order = []): Spec {
  const node = role({ initial: () => ({ term: 0, vote: 0 }), durable: ['term', 'vote'] });
  return spec(protocol({ name: 'storing', roles: () => ({ node: { count: 1, role: node } }) }), {
    about,
    faults: { crash: 2, restart: 2, ...faults },
    writeOrder: { node: order },
    properties: [
      invariant(
        'ordered',
        each('node', ({ term, vote }) => vote <= term),
      ),
    ],
    variants: { wrong: { writeOrder: { node: wrong }, violates: 'ordered' } },
  });
}

function attacked(traitors: number): Spec {
  const roles = () => ({
    node: { count: 1, role: role({ initial: () => 0, on: { ack: () => step(1) } }) },
    adversary: adversary<{ kind: 'ack' }>({
      traitors,
      invents: () => [{ kind: 'ack' }],
      certificates: {},
    }),
  });
  const model = vocabulary<{ kind: 'ack' }, 'node' | 'adversary'>().protocol({
    name: 'attacked',
    roles,
  });
  return spec(model, {
    about,
    network: 'any',
    properties: [invariant('is small', ({ node }) => node.every((n) => n < 2))],
  });
}

function differences(before: Spec, now: Spec): readonly string[] {
  const guarantees = (one: Spec) => guaranteesOf(one, configureScopes(one));
  return compareGuarantees(now, guarantees(before), guarantees(now)).map(
    ([kind, text]) => `${kind}: ${text}`,
  );
}

const relaxed = (size: number) => size - 1;
const withView = shop({ hasView: () => true });

test.each<readonly [string, Spec, Spec]>([
  [
    'changed: the definition of "small" has changed in the scope "three"',
    shop(),
    shop({ limit: relaxed }),
  ],
  [
    'changed: the definition of "tiny" has changed in the scope "three"',
    shop(),
    shop({ limit: relaxed, property: 'tiny' }),
  ],
  [
    'changed: the definition of "small" has changed in the scope "large"',
    shop(),
    shop({ limit: relaxed, scopes: { two: {}, large: { size: 3 } } }),
  ],
  [
    'changed: the definition of "small" has changed in 2 scopes',
    shop({ limit: relaxed }),
    shop({ limit: (size) => 4 - size }),
  ],
  ['changed: the definition of node.view has changed in 2 scopes', shop(), withView],
  [
    'changed: the definition of node.view has changed in the scope "three"',
    withView,
    shop({ hasView: (size) => size === 2 }),
  ],
  [
    'weaker: the number of node processes went from 3 to 2 in the scope "three"',
    shop(),
    shop({ count: () => 2 }),
  ],
  [
    'weaker: the number of node processes went from 3 to 0 in the scope "three"',
    shop(),
    shop({ count: (size) => size % 3 }),
  ],
  ['weaker: the number of thread processes went from 3 to 2', threads(3), threads(2)],
  [
    'weaker: the number of tasks went from 2 to 1',
    buyers({ ann: take, bob: take }),
    buyers({ ann: take }),
  ],
  [
    'weaker: a new exemption in ignore: shelf.left in the scope "three"',
    serial((size) => size === 2),
    serial(() => true),
  ],
  [
    'weaker: a new assumption in writeOrder: node writes term no later than vote',
    storing([]),
    storing(['term', 'vote']),
  ],
  [
    'weaker: a new assumption in writeOrder: node writes vote no later than term',
    storing(['term', 'vote']),
    storing([['term', 'vote']]),
  ],
  [
    'changed: the definition of variants.wrong has changed',
    storing([]),
    storing([], {}, ['vote', 'term']),
  ],
  [
    'weaker: tornWrite went from 2 to 1',
    storing([], { tornWrite: 2 }),
    storing([], { tornWrite: 1 }),
  ],
  ['weaker: diskLoss went from 1 to 0', storing([], { diskLoss: 1 }), storing([])],
  ['weaker: the number of adversary processes went from 2 to 1', attacked(2), attacked(1)],
])('%s', (expected, before, now) => {
  expect(differences(before, now)).toEqual([expected]);
});

test.each<readonly [string, Spec, Spec]>([
  ['more processes', shop(), shop({ count: () => 4 })],
  ['a renamed task', buyers({ ann: take, bob: take }), buyers({ ann: take, eve: take })],
  [
    'renamed, reordered and new scopes',
    shop({ limit: relaxed }),
    shop({ limit: relaxed, scopes: { c: { size: 4 }, b: { size: 3 }, a: {} } }),
  ],
  ['a looser write order', storing([['term', 'vote']]), storing(['vote', 'term'])],
  ['new disk faults', storing([]), storing([], { tornWrite: 1, diskLoss: 1 })],
])('no change: %s', (_, before, now) => {
  expect(differences(before, now)).toEqual([]);
});

const all = (one: Spec, files: Map<string, string>, ...options: readonly string[]) =>
  run(['check', '--all', ...options], [one], { files });

const committed = async (one: Spec) => (await all(one, new Map(), '--update')).files;

function waiting(lossy: { loss: number } | { network: 'any' }): Spec {
  const node = role({
    initial: ({ self }) => step(0, send(self, { kind: 'ack' })),
    actions: { timeout: () => step(1) },
    on: { ack: () => step(1) },
  });
  return spec(protocol({ name: 'waiting', roles: () => ({ node: { count: 1, role: node } }) }), {
    about,
    scopes: { calm: {}, lossy },
    properties: [
      invariant(
        'in range',
        each('node', (n) => n <= 1),
      ),
      invariant('few messages', (_, { inFlight }) => inFlight.size <= 1),
      eventually(
        'it finishes',
        each('node', (n) => n === 1),
        { fairness: weak(anyStep) },
      ),
    ],
  });
}

test('properties that a scope no longer decides are named, until an update accepts that', async () => {
  const files = await committed(waiting({ loss: 1 }));
  const skipping = waiting({ network: 'any' });
  const { code, out } = await all(skipping, files, '--output', 'json=report');
  expect(code).toBe(1);
  expect(out).toMatch(/\n\nWeaker guarantees\n.*"it finishes".*Not accepted: 2 changes/s);
  const changes: readonly GuaranteeChange[] = JSON.parse(files.get('report') ?? '').guarantees;
  expect(changes.map(({ text }) => text)).toEqual([
    '"few messages" is no longer decided in the scope "lossy"',
    '"it finishes" is no longer decided in the scope "lossy"',
  ]);
  expect((await all(skipping, files, '--update')).out).toContain('Accepted: 2 changes');
  expect(files.get('counterexamples/waiting/README.md')).toMatch(
    /it finishes.*not decided in the scope "lossy"/,
  );
  expect((await all(skipping, files)).code).toBe(0);
});

test('covering counts are compared only within one revision, and guarantees always', async () => {
  const path = 'counterexamples/results.json';
  const files = await committed(attacked(2));
  const [saved] = JSON.parse(files.get(path) ?? '');
  saved.scopes[0].states += 100;
  files.set(path, JSON.stringify([saved]));
  expect((await all(attacked(2), files)).code).toBe(1);
  saved.scopes[0].coveringRevision = undefined;
  files.set(path, JSON.stringify([saved]));
  expect((await all(attacked(2), files)).code).toBe(0);
  const weaker = await all(attacked(1), files);
  expect(weaker.out).toMatch(/Weaker guarantees\n.*(traitors|adversary)/s);
  expect(weaker.code).toBe(1);
});

test.each([
  ['a shortest counterexample', 1, { violates: 'small' }],
  ['a lasso', 0, { violates: 'it is two' }],
  ['a depth-first counterexample', 0, { violates: 'small', search: { strategy: 'dfs' } }],
] as const)('another saved length of %s gives exit code %i', async (_, code, variant) => {
  const model = system({
    name: 'jump',
    parameters,
    define: ({ size }) => behaviour({ x: 0 }, { jump: () => ({ x: size }) }),
  });
  const one = spec(model, {
    about,
    properties: [
      invariant('small', ({ x }) => x < 3),
      eventually('it is two', ({ x }) => x === 2, { fairness: weak('jump') }),
    ],
    variants: { far: { set: { size: 3 }, ...variant } },
  });
  const path = 'counterexamples/results.json';
  const files = await committed(one);
  const [saved] = JSON.parse(files.get(path) ?? '');
  saved.variants[0].steps++;
  files.set(path, JSON.stringify([saved]));
  expect((await all(one, files)).code).toBe(code);
});

test('an assertion in a task is not recorded, and the page says so', async () => {
  const files = await committed(
    buyers({ ann: async ({ shelf }) => assert.equal(await shelf.take(), 2) }),
  );
  expect(files.get('counterexamples/buyers/README.md')).toContain('Assertions inside tasks');
  const loosened = buyers({ ann: async ({ shelf }) => assert.ok(await shelf.take()) });
  expect((await all(loosened, files)).code).toBe(0);
});
