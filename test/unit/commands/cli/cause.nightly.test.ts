/** The first screen of a diagram and the last screen of a report show why a property fails. */
import { Record } from 'immutable';
import { expect, test } from 'vitest';
import {
  alwaysEventually,
  atMost,
  each,
  eachPair,
  integer,
  invariant,
  leadsTo,
  type Rising,
  rising,
  rulebook,
  type Spec,
  spec,
  vocabulary,
  weak,
} from '../../../../checker/index.ts';
import { traceToDiagram } from '../../../../checker/output/render/trace-diagram.ts';
import { traceFromJson } from '../../../../checker/output/render/trace-json.ts';
import { type Outside, run } from './fake-io.ts';

type Term = Rising<'term'>;
const Term = rising('term');
const { role, protocol, step, sendAll, start } = vocabulary<
  { readonly kind: 'ask'; readonly term: Term },
  'node' | 'follower',
  'alarm'
>();

const single = vocabulary<never, 'node', 'alarm'>();

const checked = (line: string, one: Spec, outside?: Outside) =>
  run(`check ${line}`.split(' '), [one], outside);

const rules = rulebook({ isEarly: (count: number) => count < 2 });
const Counter = Record({ a: 0, b: 0, c: 0, d: 0, isEarly: true, count: 0 });
const counter = single.role<ReturnType<typeof Counter>>({
  initial: () => single.step(Counter(), single.start('alarm', 3)),
  actions: {
    add: (own) =>
      own.count < 50 &&
      single.step(own.merge({ count: own.count + 1, isEarly: rules.isEarly(own.count) })),
  },
  timers: { alarm: (own) => single.step(own) },
});
const counting = spec(
  single.protocol({
    name: 'counting',
    rules,
    parameters: { limit: integer(45, { from: 1, to: 50 }) },
    roles: () => ({ node: { count: 1, role: counter } }),
  }),
  {
    about: 'only the last fields change',
    properties: ({ limit }) => [
      invariant(
        'it is not early at the limit',
        each('node', (own) => own.get('count') < limit || !own.isEarly),
      ),
    ],
    variants: {
      'always-early': { set: { isEarly: true }, violates: 'it is not early at the limit' },
    },
  },
);

/** The texts of a saved trace's diagram by the names of their boxes, and the lower edge of its verdict. */
function diagramOf(json = '') {
  const { boxes } = traceToDiagram(traceFromJson(json));
  const verdict = boxes.find(({ name }) => name === 'verdict')!;
  return {
    texts: new Map(
      boxes.map(({ name, text }) => [name, text.flatMap(({ lines }) => lines).join(' ')]),
    ),
    bottom: verdict.centre.y + verdict.height / 2,
  };
}

test('the storyboard of a long trace fits on a screen, with what the property reads and the first wrong result', async () => {
  const { files } = await checked('counting --variant always-early', counting);
  const { texts, bottom } = diagramOf(files.get('counterexamples/counting/always-early.json'));
  // 768 pixels are 576 points, of which the margin takes 22.
  expect(bottom).toBeLessThanOrEqual(554);
  expect([3, 4, 5].map((column) => texts.get(`fields_${column}`))).toEqual([
    'isEarly',
    'count',
    undefined,
  ]);
  expect(texts.get('frame_3_2')).toBe('add isEarly(2) returns true instead of false');
  expect(texts.get('frame_45_4')).toBe('45');
  expect(texts.get('title')).toContain(
    'This variant breaks the rule isEarly in 43 steps, from 3 to 45.',
  );
  expect(texts.get('lane_1')).toMatch(/^node a = 0, b = 0,.* count = 0,? timer alarm: 3 ticks$/);
});

test('the report announces a violation once, and repeats the key steps that have scrolled away', async () => {
  const { out } = await checked('counting --variant always-early', counting);
  expect(out.slice(out.search(/ {2}violated/i), out.indexOf('  diagram'))).toMatchInlineSnapshot(`
    "  VIOLATED  counting, variant always-early  as expected

      "it is not early at the limit" fails after 45 steps (a shortest counterexample).
        node {isEarly true, count 45}

      Key steps:
         3  node  add: count 2 → 3; ✗ isEarly(2) returns true instead of false
        42  node  add: count 41 → 42; ✗ isEarly(41) returns true instead of false
        43  node  add: count 42 → 43; ✗ isEarly(42) returns true instead of false
        44  node  add: count 43 → 44; ✗ isEarly(43) returns true instead of false
        45  node  add: count 44 → 45; ✗ isEarly(44) returns true instead of false
        Key steps are the last changes to what the property reads, then faults, broken rules and stale
        reads, then the steps that led to these. The cause may be another step.

    "
  `);
});

test('--set leaves the committed files alone, and a short diagram has no storyboard', async () => {
  const { files } = await checked('counting --variant always-early', counting);
  const committed = [...files];
  const { out } = await checked('counting --variant always-early --set limit=6', counting, {
    files,
  });
  expect([...files].slice(0, 3)).toEqual(committed);
  expect(out).toContain('diagram  counterexamples/counting/set/always-early.svg');
  const { texts } = diagramOf(files.get('counterexamples/counting/set/always-early.json'));
  expect([texts.has('step_6'), texts.has('frame_6')]).toEqual([true, false]);
});

test('a violation shows the fields that were read, or a whole record that was compared', async () => {
  const pair = single.protocol({
    name: 'pair',
    roles: () => ({ node: { count: 2, role: counter } }),
  });
  const reasonOf = async (
    holds: (one: ReturnType<typeof Counter>, other: ReturnType<typeof Counter>) => boolean,
  ) => {
    const agreeing = spec(pair, {
      about: '',
      properties: [invariant('they agree', eachPair('node', holds))],
    });
    const { out } = await checked('pair --format json', agreeing);
    return JSON.parse(out).properties[0].reason;
  };
  expect(await reasonOf((one, other) => one.count === other.count)).toBe(
    'node-1 {count 1} and node-2 {count 0}',
  );
  expect(await reasonOf((one) => one.a === 0 && one.equals(Counter()))).toBe(
    'node-1 {a 0, b 0, c 0, d 0, isEarly true, count 1}',
  );
});

const candidate = role<Term>({
  initial: () => step(Term.first, start('alarm', 1)),
  timers: {
    alarm: (term, { all }) =>
      step(
        term.next,
        start('alarm', 1),
        sendAll(all('follower'), { kind: 'ask', term: term.next }),
      ),
  },
});
const follower = role<Term>({
  initial: () => Term.first,
  durable: 'everything',
  on: { ask: (_, { term }) => step(term) },
});
const lagging = spec(
  protocol({
    name: 'lagging',
    roles: () => ({ node: { count: 1, role: candidate }, follower: { count: 1, role: follower } }),
  }),
  {
    about: 'a follower catches up after a restart',
    properties: [
      alwaysEventually(
        'the terms agree',
        ({ node, follower }) => node.first() === follower.first(),
        {
          fairness: weak('tick', 'timer alarm', 'deliver', 'discard', 'restart'),
        },
      ),
    ],
    synchronous: true,
    faults: { crash: 1, restart: 1 },
    crashing: ['follower'],
    // Wide gaps are not folded with connections, so the property stays undecided.
    connections: 'all',
    rising: { term: 2 },
  },
);

test('an undecided property comes with a pruned execution that replays, and is decided without its fault', async () => {
  const { code, out, files } = await checked('lagging', lagging);
  expect(code).toBe(3);
  expect(out).toContain('lagging: 6 steps\n\n   1  follower  crashes\n');
  expect(out).toContain('the bound termSpread ≤ 2 prunes the next step (node: timer alarm fires)');
  expect(out.replaceAll(/\s+/g, ' ')).toContain("step, 'timer alarm', is fair");
  const file = 'counterexamples/lagging/pruned/the-terms-agree.json';
  expect((await run(['replay', file], [lagging], { files })).out).toContain('confirmed');
  expect((await checked('lagging --set crash=0', lagging)).out).toContain('HOLDS');
});

test('the pruned execution is one in which the property is still open', async () => {
  const walker = single.role<{ isWaiting: boolean; count: number }>({
    initial: () => ({ isWaiting: false, count: 0 }),
    actions: {
      add: (own) => single.step({ ...own, count: own.count + 1 }),
      wait: (own) => !own.isWaiting && single.step({ ...own, isWaiting: true }),
    },
  });
  const walking = spec(
    single.protocol({ name: 'walking', roles: () => ({ node: { count: 1, role: walker } }) }),
    {
      about: '',
      bounds: {
        most: atMost(2, 'node', ({ count }) => count),
      },
      properties: [
        leadsTo(
          'it arrives',
          each('node', ({ isWaiting }) => isWaiting),
          each('node', ({ count }) => count > 5),
          { fairness: weak('add') },
        ),
      ],
    },
  );
  const { out } = await checked('walking', walking);
  expect(out).toMatch(/walking: 3 steps\n.*wait: isWaiting false → true/s);
  expect(out.replaceAll(/\s+/g, ' ')).toContain("step, 'add', is fair");
});

test('a long error is wrapped in a terminal only', async () => {
  const widest = async (isTerminal: boolean) => {
    const { err } = await checked('counting --set network=any --strategy dfs', counting, {
      isTerminal,
    });
    return Math.max(...err.split('\n').map(({ length }) => length));
  };
  expect([(await widest(true)) <= 100, (await widest(false)) > 100]).toEqual([true, true]);
});
