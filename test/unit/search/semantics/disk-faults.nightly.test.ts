import { describe, expect, test } from 'vitest';
import { type CheckOptions, check } from '../../../../checker/commands/library/check.ts';
import {
  anyStep,
  atMost,
  atMostOverall,
  each,
  eachStep,
  eventually,
  integer,
  invariant,
  rising,
  rulebook,
  type Spec,
  type SubjectOf,
  spec,
  stepInvariant,
  vocabulary,
  weak,
} from '../../../../checker/index.ts';
import type { FieldOrder } from '../../../../checker/language/model/disk.ts';
import { applicableFaults } from '../../../../checker/language/spec/applicable-faults.ts';
import { configure, configureScopes } from '../../../../checker/language/spec/configuration.ts';
import { emptyPath } from '../../../../checker/output/explorer/path.ts';
import { PathReplayer } from '../../../../checker/output/explorer/replayed-path.ts';
import { traceToMermaid } from '../../../../checker/output/render/formats/mermaid.ts';
import { traceFromJson } from '../../../../checker/output/render/trace-json.ts';
import { fastEngine } from '../../../../checker/search/fast-engine/index.ts';
import { referenceEngine } from '../../../../checker/search/reference-engine/index.ts';
import { runsToDrive } from '../../../../checker/systems/driving/runs-to-drive.ts';
import { checkCommand, run } from '../../commands/cli/fake-io.ts';

const { role, mutableRole, protocol, step, send } = vocabulary<
  { kind: 'put' | 'ack' },
  'store' | 'client'
>();

interface Store {
  readonly data: number;
  readonly index: number;
}

const store = role<Store>({
  initial: () => ({ data: 0, index: 0 }),
  durable: ['data', 'index'],
  on: { put: (_, { from }) => step({ data: 1, index: 1 }, send(from, { kind: 'ack' })) },
});
const client = role<boolean>({
  initial: () => step(false, send('store', { kind: 'put' })),
  on: { ack: () => step(true) },
});
const rolesWith = (storeRole: typeof store) => () => ({
  store: { count: 1, role: storeRole },
  client: { count: 1, role: client },
});
const model = protocol({ name: 'store', roles: rolesWith(store) });

const COMMON = { about: 'a store', crashing: ['store'], faults: { crash: 1, restart: 1 } } as const;
const TORN = { ...COMMON, faults: { ...COMMON.faults, tornWrite: 1 } };
const isSound = ({ data, index }: Store) => index <= data;

const storeSpec = (order: FieldOrder<keyof Store> = [], storeRole = store): Spec =>
  spec(protocol({ name: 'store', roles: rolesWith(storeRole) }), {
    ...TORN,
    writeOrder: { store: order },
    properties: [invariant('sound', each('store', isSound))],
    variants: { reversed: { writeOrder: { store: ['index', 'data'] }, violates: 'sound' } },
  });

describe('a torn write', () => {
  test.each<CheckOptions>([
    {},
    { engine: 'reference' },
    { strategy: 'guided' },
    { set: { network: 'any' } },
    { set: { partition: 1 } },
  ])('breaks only the wrong order with %j', async (options) => {
    const ordered = storeSpec(['data', 'index']);
    expect((await check(ordered, options)).outcome).toBe('holds');
    expect((await check(ordered, { ...options, variant: 'reversed' })).outcome).toBe('violated');
  });

  test.each([[], ['--variant', 'reversed']])(
    'is explained, drawn and replayed',
    async (...options) => {
      const { text, files } = await checkCommand(storeSpec(), ...options);
      const saved = (extension: string) => [...files].find(([path]) => path.endsWith(extension))!;
      expect(text).toContain('store crashes handling put from client');
      for (const output of [text, saved('.svg')[1]]) {
        for (const line of ['written: index 0 → 1', 'not written: data 0 → 1', 'not sent: ack'])
          expect(output).toContain(line);
        expect(output).not.toMatch(/has not arrived|✗ written/);
      }
      expect(text).toContain("check next: writeOrder: { store: ['data', 'index'] }");
      expect(text).toContain("atomically, [['data', 'index']]");
      const [path, json] = saved('.json');
      expect(traceToMermaid(traceFromJson(json))).toContain('p1->>p0: 1. crashes handling put');
      expect((await run(['replay', path], [storeSpec()], { files })).code).toBe(0);
      expect(() => traceFromJson(json.replace('"during"', '"other"'))).toThrow('transition.during');
    },
  );

  test('of every field can break liveness, and no order helps', async () => {
    const { text } = await checkCommand(
      spec(model, {
        ...TORN,
        writeOrder: { store: [['data', 'index']] },
        properties: [
          eventually(
            'answered',
            ({ client }, { faults }) => client.includes(true) || faults.crash > faults.tornWrite,
            { fairness: weak(anyStep) },
          ),
        ],
      }),
    );
    expect(text).toContain('not sent: ack');
    expect(text).not.toContain('check next');
  });

  test('is a choice in the explorer', () => {
    const replayed = new PathReplayer([storeSpec([['data', 'index']])]).replay(
      emptyPath({ spec: 'store' }),
    );
    if (typeof replayed === 'string') throw new Error(replayed);
    expect(replayed.nodes[0]!.enabled.flatMap(({ effects }) => effects)).toEqual([
      'written: data 0 → 1, index 0 → 1',
      'not sent: ack',
    ]);
  });
});

describe('the fault tornWrite', () => {
  test.each(['fifo', 'any'])('does not interrupt a pruned step in network %s', async (network) => {
    const bounded = spec(model, {
      ...COMMON,
      faults: { crash: 'unlimited', tornWrite: 'unlimited' },
      properties: [invariant('sound', each('store', isSound))],
      bounds: {
        own: atMost(1, 'store', ({ data }) => data),
        all: atMostOverall(1, ({ store }) => store.count(({ data }) => data > 0)),
      },
    });
    const outcomeWith = async (set: object) =>
      (await check(bounded, { set: { network, ...set } })).outcome;
    expect([
      await outcomeWith({}),
      await outcomeWith({ own: 0 }),
      await outcomeWith({ all: 0 }),
    ]).toEqual(['violated', 'holds', 'holds']);
  });

  test('that never happens gets a warning with the reason', async () => {
    const oneField = storeSpec(
      [],
      role<Store>({ ...store, on: { put: (me) => step({ ...me, data: 1 }) } }),
    );
    expect((await checkCommand(oneField)).text).toContain(
      'A single field and recover are never torn.',
    );
    expect((await checkCommand(storeSpec(), '--set', 'crash=0')).text).toContain(
      'Also set crash=1,restart=1.',
    );
  });
});

const exhaustive = { strategy: 'bfs', seed: 1, limits: {}, keepGoing: true } as const;
const throwing = stepInvariant<SubjectOf<typeof model>>(
  'sound',
  eachStep('store', (_, after) => {
    if (!isSound(after)) throw new Error('The index is ahead.');
    return true;
  }),
);

describe('a torn write inside a step that a bound on whole states prunes', () => {
  const all = atMostOverall<SubjectOf<typeof model>>(0, ({ store }) =>
    store.count(({ data }) => data > 0),
  );

  test.each(Object.entries({ fastEngine, referenceEngine }))(
    'is not counted as pruned by another bound in %s',
    async (_, engine) => {
      const bounded = spec(model, {
        ...TORN,
        properties: [invariant('sound', each('store', isSound))],
        bounds: { all, gap: atMost(0, 'store', ({ data, index }) => index - data) },
      });
      const prunedByGap = async (all: number) => {
        const { prunedCounts } = await engine.explore(
          configure(bounded, { set: { all } }),
          exhaustive,
        );
        return prunedCounts[1];
      };
      expect([await prunedByGap(0), await prunedByGap(1)]).toEqual([0, 1]);
    },
  );

  test.each<CheckOptions>([{}, { engine: 'reference' }, { set: { network: 'any' } }])(
    'cannot make a property throw with %j',
    async (options) => {
      const bounded = spec(model, {
        ...TORN,
        properties: [throwing],
        bounds: { all },
      });
      const outcomeWith = async (all: number) =>
        (await check(bounded, { ...options, set: { ...options.set, all } })).outcome;
      expect([await outcomeWith(0), await outcomeWith(1)]).toEqual(['holds', 'violated']);
    },
  );

  test('does not hide an exception in another step from the same state', async () => {
    const skipping = role<Store>({
      ...store,
      on: { put: () => [step({ data: 1, index: 1 }), step({ data: 0, index: 2 })] },
    });
    const bounded = spec(protocol({ name: 'store', roles: rolesWith(skipping) }), {
      ...TORN,
      properties: [throwing],
      bounds: { all },
    });
    const { failure } = await fastEngine.explore(configure(bounded), exhaustive);
    expect(failure?.path.steps).toEqual([]);
  });
});

test.each(['fifo', 'any'])(
  'a crash beyond its budget cannot throw in network %s',
  async (network) => {
    const counting = role<Store>({
      ...store,
      durable: ['data'],
      on: { put: (me) => step(me) },
      recover: ({ data }) => step({ data: data + 1, index: 1 }),
    });
    const restarted = spec(protocol({ name: 'store', roles: rolesWith(counting) }), {
      ...COMMON,
      properties: [
        stepInvariant(
          'keeps its index',
          eachStep('store', (before, after) => {
            if (after.index < before.index) throw new Error('The index is lost.');
            return true;
          }),
        ),
      ],
    });
    const outcomeWith = async (crash: number) =>
      (await check(restarted, { set: { network, crash } })).outcome;
    expect([await outcomeWith(1), await outcomeWith(2)]).toEqual(['holds', 'violated']);
  },
);

describe('a mutable role', () => {
  class Entry {
    term = 1;
  }
  class Journal {
    log: Entry[] = [];
    last: Entry | null = null;
  }
  function journalSpec(
    order: FieldOrder<keyof Journal>,
    shares = false,
    durable: readonly (keyof Journal)[] | 'everything' = ['log', 'last'],
  ): Spec {
    const journal = mutableRole({
      initial: () => new Journal(),
      durable,
      actions: {
        append(me) {
          if (me.log.length > 0) return;
          me.last = new Entry();
          me.log.push(shares ? me.last : new Entry());
        },
      },
    });
    return spec(
      protocol({
        name: 'store',
        roles: () => ({ store: { count: 1, role: journal }, client: { count: 0, role: client } }),
      }),
      {
        ...TORN,
        writeOrder: { store: order },
        properties: [
          invariant(
            'sound',
            each('store', ({ log, last }) => last === null || log.length > 0),
          ),
        ],
      },
    );
  }

  test('is torn by field, and loses its disk', async () => {
    expect((await check(journalSpec([]))).outcome).toBe('violated');
    // Two states before a crash; down and up, two each after a plain crash and one each after a torn write; three after a lost disk.
    expect(await check(journalSpec(['log', 'last']), { set: { diskLoss: 1 } })).toMatchObject({
      outcome: 'holds',
      states: 11,
    });
  });

  test('is rejected if its fields cannot be separated', async () => {
    expect(await checkCommand(journalSpec([], true))).toMatchObject({
      code: 2,
      text: expect.stringContaining('they share an object'),
    });
    expect((await check(journalSpec([['log', 'last']], true))).outcome).toBe('holds');
    expect(() => configure(journalSpec([], false, 'everything'))).toThrow(
      'List its durable fields',
    );
  });
});

describe('settings', () => {
  const plain = spec(model, {
    ...COMMON,
    properties: [
      invariant(
        'kept',
        ({ client, store }) => client.includes(false) || store.every(({ data }) => data > 0),
      ),
    ],
  });

  test('--set accepts exactly the faults that apply', async () => {
    const faults = applicableFaults(plain, configure(plain));
    expect(faults.join(' ')).toBe(
      'loss duplication crash restart partition pause tornWrite diskLoss',
    );
    for (const fault of faults)
      expect(configure(plain, { set: { [fault]: 2 } }).environment.budget[fault]).toBe(2);
    for (const fault of ['jump', 'late'])
      expect(() => configureScopes(plain, { set: { [fault]: 1 } })).toThrow(
        `the fault ${fault} does not apply, because`,
      );
    const { text, files } = await checkCommand(plain, '--set', 'diskLoss=1');
    expect(text).toContain('crashes and loses its disk: data 1 → 0, index 1 → 0');
    expect(
      (await run(['replay', 'counterexamples/store/set/kept.json'], [plain], { files })).code,
    ).toBe(0);
  });

  test('a fault need not apply in every scope', () => {
    const mixed = spec(model, {
      ...COMMON,
      properties: [],
      scopes: { untimed: {}, timed: { synchronous: true } },
    });
    expect(configureScopes(mixed, { set: { late: 1 } })).toHaveLength(2);
  });
});

describe('declarations', () => {
  test('writeOrder lists each durable field at most once', () => {
    // @ts-expect-error: the field does not exist
    const misspelt = spec(model, { ...TORN, properties: [], writeOrder: { store: ['date'] } });
    expect(() => configure(misspelt)).toThrow(
      'writeOrder.store: There is no durable field named "date"',
    );
    expect(() => configure(storeSpec(['data', ['index', 'data']]))).toThrow('lists data twice');
  });

  test('a fault is rejected if an action or a bound has its name', () => {
    const acting = role<Store>({ ...store, actions: { tornWrite: () => false } });
    expect(() => configure(storeSpec([], acting))).toThrow('role store has an action of that name');
    expect(() =>
      spec(model, {
        ...TORN,
        bounds: { tornWrite: atMost(1, 'store', ({ data }) => data) },
        properties: [invariant('sound', each('store', isSound))],
      }),
    ).toThrow('a parameter or bound cannot be named tornWrite');
  });

  test('a lost disk is rejected with rising numbers', () => {
    const Term = rising('term');
    const counting = role({ initial: () => ({ term: Term.first }), durable: ['term'] });
    const roles = () => ({
      store: { count: 1, role: counting },
      client: { count: 1, role: client },
    });
    const terms = spec(protocol({ name: 'store', roles }), {
      ...COMMON,
      faults: { crash: 1, diskLoss: 1 },
      rising: { term: 2 },
      properties: [invariant('true', () => true)],
    });
    expect(() => configure(terms)).toThrow('it resets rising numbers');
  });
});

describe('code that does not know disk faults', () => {
  test('a driver rejects a torn write', async () => {
    const ignore = () => undefined;
    const driver = {
      roles: { store: { on: { put: ignore }, crash: ignore, restart: ignore } },
      compare: ignore,
    };
    const runs = await runsToDrive(model, storeSpec(['data', 'index']));
    await expect(Promise.all(runs.map((one) => one.drive(driver)))).rejects.toThrow(
      'the fault tornWrite, which a driver cannot inject',
    );
  });

  test("a spec's own parameter, bound or rule keeps the name of a disk fault", async () => {
    const own = spec(
      protocol({
        name: 'store',
        parameters: { tornWrite: integer(1, { from: 0, to: 1 }) },
        roles: rolesWith(store),
      }),
      {
        ...COMMON,
        bounds: { diskLoss: atMost(1, 'store', ({ data }) => data) },
        scopes: { only: { tornWrite: 1, diskLoss: 2 } },
        properties: [invariant('sound', each('store', isSound))],
      },
    );
    const { code, text } = await checkCommand(own);
    expect(code).toBe(0);
    expect(text).toContain('parameters tornWrite = 1 bounds diskLoss ≤ 2');
    expect(text).not.toMatch(/torn write|lost disk/);
    expect(configure(own).shadowedFaults).toEqual(['tornWrite', 'diskLoss']);
    const ruled = spec(
      protocol({
        name: 'store',
        rules: rulebook({ diskLoss: (data: number) => data > 0 }),
        roles: rolesWith(store),
      }),
      {
        ...COMMON,
        properties: [invariant('sound', each('store', isSound))],
        variants: { always: { set: { diskLoss: true, crash: 2 }, violates: 'sound' } },
      },
    );
    expect(configure(ruled, { variant: 'always' }).replacedRules).toEqual(['diskLoss']);
    expect(applicableFaults(ruled, configure(ruled))).not.toContain('diskLoss');
  });
});

test('an atomic order that leaves nothing to tear gets a note, and no warning', async () => {
  const silent = role<Store>({ ...store, on: { put: () => step({ data: 1, index: 1 }) } });
  const { diagnostics } = await check(storeSpec([['data', 'index']], silent));
  expect(diagnostics.filter(({ subject }) => subject === 'tornWrite')).toMatchObject([
    { code: 'atomic-writes', severity: 'note' },
  ]);
});

test('a replaced rule is blamed if it makes recover return nothing', async () => {
  const rules = rulebook({ needsRepair: (me: Store) => !isSound(me) });
  const repairing = role<Store>({
    ...store,
    recover: (me) => rules.needsRepair(me) && step({ ...me, index: 0 }),
  });
  const repaired = spec(protocol({ name: 'store', rules, roles: rolesWith(repairing) }), {
    ...TORN,
    properties: [
      invariant(
        'sound',
        each('store', (me, { self, world }) => !world.isUp(self) || isSound(me)),
      ),
    ],
    variants: { careless: { set: { needsRepair: false }, violates: 'sound' } },
  });
  const { text } = await checkCommand(repaired, '--variant', 'careless');
  expect(text).toContain('breaks the rule needsRepair in step 2');
  expect(text).not.toContain('the same values');
});
