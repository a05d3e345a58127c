// What counts on a step that a bound prunes, in every kind of search of a protocol.

import { Set } from 'immutable';
import { describe, expect, test } from 'vitest';
import {
  atMost,
  atMostOverall,
  each,
  eachPair,
  eachStep,
  inEveryOrder,
  invariant,
  observe,
  reachable,
  remember,
  rulebook,
  type Spec,
  some,
  spec,
  stepInvariant,
  vocabulary,
} from '../../../checker/index.ts';
import { configure } from '../../../checker/language/spec/configuration.ts';
import { auditSearch } from '../../../checker/search/audit/audit.ts';
import { checkConfiguration } from '../../../checker/search/check.ts';
import { tuning } from '../../../checker/search/covering/tuning.ts';
import type { SearchOptions } from '../../../checker/search/engine/result.ts';
import { fastEngine } from '../../../checker/search/fast-engine/index.ts';
import { checkCommand, run } from '../commands/cli/fake-io.ts';

const { role, protocol, step, start } = vocabulary<never, 'node', 'retry'>();
const about = 'a counter';

/** Without the audit, which would hide a fault of the search. */
const OPTIONS: SearchOptions = {
  strategy: 'bfs',
  seed: 1,
  limits: {},
  symmetry: true,
  keepGoing: true,
  purpose: 'engine test',
};

interface Method {
  readonly name: string;
  readonly options?: Partial<SearchOptions>;
  /** Set for `network: 'any'`. */
  readonly covering?: Partial<typeof tuning>;
}

const METHODS: readonly Method[] = [
  { name: 'the reference engine', options: { engine: 'reference' } },
  { name: 'breadth-first search' },
  { name: 'depth-first search', options: { strategy: 'dfs' } },
  { name: 'a shallow covering search', covering: { cellSize: 0 } },
  { name: 'a covering search with closures', covering: { shallow: 0, unguessed: 1, cellSize: 0 } },
  { name: 'the pair proof, where it applies,', covering: { shallow: 0 } },
];

/** The status of each property, and the bound that its trace exceeds. */
async function resultsOf(subject: Spec, { options, covering }: Method): Promise<string[]> {
  const usual = { ...tuning };
  Object.assign(tuning, covering);
  try {
    const configuration = configure(subject, { set: covering ? { network: 'any' } : {} });
    const { properties } = await checkConfiguration(configuration, { ...OPTIONS, ...options });
    return properties.map(({ status, exceeds }) => (exceeds ? `${status} ${exceeds}` : status));
  } finally {
    Object.assign(tuning, usual);
  }
}

const counter = role<number>({ initial: () => 0, actions: { add: (count) => step(count + 1) } });
const counters = protocol({
  name: 'counters',
  roles: () => ({ node: { count: 2, role: counter, symmetric: true } }),
});

const upToTwo = spec(counters, {
  about,
  bounds: { most: atMost(2, 'node', (count) => count) },
  properties: [
    invariant(
      'never 3 beside 2',
      eachPair('node', (one, other) => one < 3 || other < 2),
    ),
    invariant(
      'never two beyond',
      eachPair('node', (one, other) => one < 3 || other < 3),
    ),
    invariant(
      'never two steps beyond',
      each('node', (count) => count < 4),
    ),
    stepInvariant(
      'never leaves 2',
      eachStep('node', (before) => before !== 2),
    ),
    reachable(
      '3',
      some('node', (count) => count === 3),
    ),
  ],
});

test.each(METHODS)(
  '$name looks one step beyond a bound, for invariants but not for witnesses',
  async (method) => {
    expect(await resultsOf(upToTwo, method)).toEqual([
      'violated most ≤ 2',
      'holds',
      'holds',
      'violated most ≤ 2',
      'unreachable',
    ]);
  },
);

test.each(METHODS)(
  '$name ignores a case that throws or has no verdict there, but no other case',
  async (method) => {
    const table = [true, true, true];
    const subject = spec(counters, {
      about,
      bounds: { most: atMost(2, 'node', (count) => count) },
      properties: [
        invariant(
          'has no verdict',
          each('node', (count) => table[count]!),
        ),
        invariant(
          'throws',
          each('node', (count) => table[count]!.valueOf()),
        ),
        stepInvariant(
          'throws on a step',
          eachStep('node', (_, count) => table[count]!.valueOf()),
        ),
        invariant(
          'throws first',
          eachPair('node', (one, other) => table[one]!.valueOf() && other < 3),
        ),
        invariant(
          'throws last',
          eachPair('node', (one, other) => one < 3 && table[other]!.valueOf()),
        ),
      ],
    });
    const violated = 'violated most ≤ 2';
    expect(await resultsOf(subject, method)).toEqual([
      'holds',
      'holds',
      'holds',
      violated,
      violated,
    ]);
  },
);

test.each(
  METHODS.flatMap((method) => ['one process', 'whole states'].map((kind) => ({ ...method, kind }))),
)(
  '$name records the history, and ignores a step on which that fails, under a bound on $kind',
  async ({ kind, ...method }) => {
    const withLimit = (failsAt: number) =>
      spec(
        observe(counters, {
          initial: 0,
          note: { node: (_, after) => after },
          record: (highest, count: number) => {
            if (count === failsAt) throw new Error('too high');
            return Math.max(highest, count);
          },
        }),
        {
          about,
          bounds: {
            most:
              kind === 'one process'
                ? atMost(2, 'node', (count) => count)
                : atMostOverall(2, ({ node }) => node.max()!),
          },
          properties: [
            invariant('is current', ({ node }, { history }) => history === node.max()),
            invariant('is low', (_, { history }) => history < 3),
          ],
        },
      );
    expect(await resultsOf(withLimit(9), method)).toEqual(['holds', 'violated most ≤ 2']);
    expect(await resultsOf(withLimit(3), method)).toEqual(['holds', 'holds']);
  },
);

test.each(METHODS)('$name waits for the timer of a pruned step', async (method) => {
  const node = role<number>({
    initial: () => step(0, start('retry', 3)),
    timers: { retry: (tries) => step(tries + 1, start('retry', 3)) },
  });
  const subject = spec(
    protocol({ name: 'timer', roles: () => ({ node: { count: 1, role: node } }) }),
    {
      about,
      bounds: { most: atMost(2, 'node', (tries) => tries) },
      properties: [
        invariant(
          'gives up',
          each('node', (tries) => tries <= 2),
        ),
      ],
    },
  );
  expect(await resultsOf(subject, method)).toEqual(['violated most ≤ 2']);
});

test.each(METHODS)(
  '$name tells apart messages that differ only in the target of a pruned step',
  async (method) => {
    const { role, protocol, step, send } = vocabulary<
      { kind: 'add'; by: number },
      'node' | 'source'
    >();
    const source = role<number>({
      initial: () => 0,
      actions: {
        emit: (sent) => sent < 3 && step(sent + 1, send('node', { kind: 'add', by: sent + 5 })),
      },
    });
    const node = role<number>({
      initial: () => 0,
      actions: { greet: (count) => count === 0 && step(1, send('source', { kind: 'add', by: 0 })) },
      on: { add: (count, { by }) => count === 1 && step(by) },
    });
    const roles = () => ({ source: { count: 1, role: source }, node: { count: 1, role: node } });
    const subject = spec(protocol({ name: 'targets', roles }), {
      about,
      bounds: { most: atMost(2, 'node', (count) => count) },
      properties: [7, 8].map((bad) =>
        invariant(
          `never ${bad}`,
          each('node', (count) => count !== bad),
        ),
      ),
    });
    expect(await resultsOf(subject, method)).toEqual(['violated most ≤ 2', 'holds']);
  },
);

test.each(METHODS)(
  '$name checks every target of the steps that a bound on the history prunes',
  async (method) => {
    const node = role<number>({
      initial: () => 0,
      actions: {
        choose: (at) => at === 0 && [step(1), step(2)],
        move: (at) => at === 1 && step(2),
      },
    });
    const model = remember(
      protocol({ name: 'facts', roles: () => ({ node: { count: 1, role: node } }) }),
      {
        facts: { left: Set<number>() },
        by: { node: (before) => ({ left: before === 0 ? [before] : [] }) },
      },
    );
    const subject = spec(model, {
      about,
      bounds: { facts: atMostOverall(0, (_, { history }) => history.left.size) },
      properties: [
        invariant(
          'never 2',
          each('node', (at) => at !== 2),
        ),
      ],
    });
    expect(await resultsOf(subject, method)).toEqual(['violated facts ≤ 0']);
  },
);

test.each(METHODS)(
  '$name checks a pruned torn write within its budget, but tears no pruned step',
  async (method) => {
    const node = role({
      initial: () => ({ old: 0, new: 0 }),
      durable: 'everything',
      // This takes the first crash.
      recover: (me) => step(me.old + me.new === 0 ? { old: 1, new: 0 } : me),
      actions: { move: (me) => me.old === 1 && step({ old: 0, new: 1 }) },
    });
    const model = protocol({ name: 'copies', roles: () => ({ node: { count: 1, role: node } }) });
    const withFaults = (crash: number, moves: number) =>
      spec(model, {
        about,
        faults: { crash, restart: 1, tornWrite: 1 },
        bounds: {
          copies: atMost(1, 'node', (me) => me.old + me.new),
          moves: atMostOverall(moves, ({ node }) => node.count((me) => me.old < me.new)),
        },
        properties: [
          invariant(
            'one copy at most',
            each('node', (me) => me.old + me.new < 2),
          ),
        ],
      });
    expect(await resultsOf(withFaults(2, 1), method)).toEqual(['violated copies ≤ 1']);
    expect(await resultsOf(withFaults(1, 1), method)).toEqual(['holds']);
    expect(await resultsOf(withFaults(2, 0), method)).toEqual(['holds']);
  },
);

test('a bound on async code hides no violation either', async () => {
  class Store {
    count = 0;
    async add(): Promise<void> {
      this.count++;
    }
  }
  const model = inEveryOrder({
    name: 'adds',
    world: { store: new Store() },
    tasks: { first: async ({ store }) => store.add(), second: async ({ store }) => store.add() },
  });
  const subject = spec(model, {
    about,
    bounds: { most: atMostOverall(1, ({ store }) => store.count) },
    properties: [invariant('is low', ({ store }) => store.count <= 1)],
  });
  expect((await checkCommand(subject)).text).toContain('The last step exceeds the bound most ≤ 1');
});

test('the audit finds a violation on a pruned step that the engine has missed', async () => {
  const configuration = configure({ ...upToTwo, properties: upToTwo.properties.slice(0, 1) });
  const blind = await fastEngine.explore({ ...configuration, properties: [] }, OPTIONS);
  const { corrected } = auditSearch(
    configuration,
    { ...blind, decisions: [{ kind: 'nothing' }] },
    [],
  );
  expect(corrected?.decisions).toMatchObject([{ kind: 'found', path: { steps: { length: 5 } } }]);
});

describe('a planted bug that shows only beyond a bound', () => {
  const rules = rulebook({ hasRoom: (count: number) => count < 2 });
  const node = role<number>({
    initial: () => 0,
    actions: { add: (count) => rules.hasRoom(count) && step(count + 1) },
  });
  const subject = spec(
    protocol({ name: 'room', rules, roles: () => ({ node: { count: 1, role: node } }) }),
    {
      about,
      bounds: { most: atMost(2, 'node', (count) => count) },
      properties: [
        invariant(
          'fits',
          each('node', (count) => count <= 2),
        ),
        reachable(
          'is full',
          some('node', (count) => count === 2),
        ),
      ],
      variants: { overflows: { set: { hasRoom: true }, violates: 'fits' } },
    },
  );

  test('is saved and confirmed by --all', async () => {
    const { files } = await checkCommand(subject, '--all', '--update');
    const saved = JSON.parse(files.get('counterexamples/room/overflows.json')!);
    expect(saved.property.exceeds).toBe('most ≤ 2');
    expect((await run(['check', '--all', '--strict'], [subject], { files })).code).toBe(0);
  });

  test('has its bound in the table of mutations', async () => {
    const { text } = await checkCommand(subject, '--mutate');
    expect(text).toContain('hasRoom true "fits", 3 steps (the last exceeds most ≤ 2)');
  });
});
