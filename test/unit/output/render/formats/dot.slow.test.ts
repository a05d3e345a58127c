import { readFileSync } from 'node:fs';
import fc from 'fast-check';
import { renderGraphFromSource } from 'graphviz-cli';
import { expect, test } from 'vitest';
import { traceToDot } from '../../../../../checker/output/render/formats/dot.ts';
import { dotToSvg } from '../../../../../checker/output/render/graphviz-svg.ts';
import { traceFromJson } from '../../../../../checker/output/render/trace-json.ts';
import type { Trace } from '../../../../../checker/search/trace/trace.ts';
import { graphviz } from '../graphviz.ts';
import { traceToSvg } from '../trace-to-svg.ts';
import { everyFault, exclusion, gossipTrace, lostCount } from '../traces.ts';

/** The part of Graphviz's JSON output that the tests read. Only nodes have a position. */
interface Layout {
  objects: { name: string; class?: string; pos?: string; _ldraw_?: { text?: string }[] }[];
  edges: { tail: number; head: number; class?: string; label?: string; style?: string }[];
}

/** The graph of a trace, as Graphviz parses and draws it. */
async function graphOf(trace: Trace) {
  const json = await renderGraphFromSource({ input: traceToDot(trace) }, { format: 'json' });
  const { objects, edges }: Layout = JSON.parse(json);
  const nodes = objects
    .filter(({ pos }) => pos !== undefined)
    .map(({ name, pos, class: classes = '', _ldraw_: label = [] }) => ({
      name,
      classes: classes.split(' '),
      y: Number(pos?.split(',')[1]),
      text: label.flatMap(({ text }) => text?.trim() ?? []).join(' '),
    }));
  return {
    nodes,
    edges,
    nodesOf: (name: string) => nodes.filter(({ classes }) => classes.includes(name)),
    edgesOf: (name: string) =>
      edges
        .filter((edge) => edge.class === name)
        .map(({ tail, head }) => `${objects[tail]?.name} ${objects[head]?.name}`),
  };
}

const committed = (name: string) =>
  traceFromJson(readFileSync(`counterexamples/${name}.json`, 'utf8'));

test.each([
  ['every-fault', everyFault],
  ['counting', lostCount],
])('the source of %s', async (name, trace) => {
  await expect(traceToDot(trace)).toMatchFileSnapshot(`../golden/${name}.dot`);
});

test('each step is a node below the one before, and each message is an edge from its sender', async () => {
  const choices = fc.array(fc.nat(10_000), { minLength: 8, maxLength: 25 });
  await fc.assert(
    fc.asyncProperty(choices, async (draws) => {
      const trace = gossipTrace(3, 'unordered', draws);
      const { nodes, edgesOf } = await graphOf(trace);
      const steps = nodes.filter(({ name }) => name.startsWith('step'));
      expect(steps).toHaveLength(trace.steps.length);
      for (const [index, { transition, sentAt }] of trace.steps.entries()) {
        expect(steps[index]?.y).toBeLessThan(steps[index - 1]?.y ?? Infinity);
        const isLost = transition.kind === 'loss' || transition.kind === 'discard';
        if (sentAt)
          expect(edgesOf(isLost ? 'lost' : 'message')).toContain(`step${sentAt} step${index + 1}`);
      }
    }),
    { numRuns: 8 },
  );
});

test.each([
  ['raft/vote-not-durable', 'cause', /crashes .* !! votedFor .* should be durable/],
  ['raft/vote-written-before-the-term', 'cause', /written: votedFor .* not written: term/],
  ['raft/restarts-with-an-empty-disk', 'fault', /disk/],
  ['pbft/quorum-of-2f', 'cause', /adversary: forms .* a TRAITOR signed/],
])('%s shows its %s', async (name, kind, text) => {
  const { nodesOf } = await graphOf(committed(name));
  expect(nodesOf(kind).map((node) => node.text)).toContainEqual(expect.stringMatching(text));
});

test('arrows name their messages, and the final states follow the last step', async () => {
  const { nodes, nodesOf, edges } = await graphOf(committed('raft/vote-not-durable'));
  const kinds = edges.flatMap(({ label }) => label?.match(/^\w+/) ?? []);
  expect(kinds).toEqual(['requestVote', 'voteReply', 'requestVote', 'voteReply']);
  expect(nodesOf('final').map(({ text }) => text.replace(/ log .*/, ''))).toEqual([
    'server-1 at the end role = leader term = 1 votedFor = server-1',
    'server-2 at the end role = follower term = 1 votedFor = server-3',
    'server-3 at the end role = leader term = 1 votedFor = server-3',
  ]);
  const last = nodes.find(({ name }) => name === 'step8')!;
  for (const { y } of nodesOf('final')) expect(y).toBeLessThan(last.y);
});

test('both pictures of Paxos fit a screen, and the graph opens with the property', async () => {
  const trace = committed('paxos/ignores-the-accepted-value');
  const graph = await dotToSvg(traceToDot(trace), graphviz);
  expect(/[^>]+(?=<\/text>)/.exec(graph)?.[0]).toBe(
    'Violated: at most one value is chosen (Agreement)',
  );
  for (const svg of [graph, traceToSvg(trace)])
    expect(Number(/<svg[^>]* width="(.*?)"/.exec(svg)?.[1])).toBeLessThanOrEqual(1440);
});

test('a step that throws follows the others', async () => {
  const throwing = { ...exclusion.steps[1]!, changed: {}, sent: [] };
  const { nodesOf } = await graphOf({ ...exclusion, steps: exclusion.steps.slice(0, 1), throwing });
  expect(nodesOf('cause')).toMatchObject([
    { name: 'step2', text: expect.stringContaining('throws an exception') },
  ]);
});

test('a cycle is marked and closed, and an execution that stops has none', async () => {
  const steps = exclusion.steps.slice(0, 3);
  const cycle = await graphOf({ ...exclusion, steps, loop: 1 });
  expect(cycle.nodesOf('loop').map(({ name }) => name)).toEqual(['step2', 'step3']);
  expect(cycle.edgesOf('repeat')).toEqual(['step3 step2']);
  expect(cycle.edges.find((edge) => edge.class === 'repeat')?.style).toBe('invis');
  expect(cycle.nodesOf('repeat')).toMatchObject([{ text: 'Repeat from step 2, forever' }]);
  const stop = await graphOf({ ...exclusion, steps, loop: 3 });
  expect([...stop.nodesOf('loop'), ...stop.edgesOf('repeat')]).toEqual([]);
  expect(stop.nodesOf('violation')[0]?.text).toContain('may stay in this state forever');
});

test('a statement against a real database shows its rows, and why it matters', async () => {
  const db = (balance: number) => ({ accounts: { '#set': [{ id: 1, balance }] } });
  const transition = { kind: 'action', action: 'run', member: 'ann', words: 'update' } as const;
  const { nodesOf } = await graphOf({
    ...lostCount,
    primaryKeys: { 'db.accounts': ['id'] },
    initial: { ann: 'running', db: db(100) },
    steps: [{ transition, changed: { db: db(101) }, sent: [], mark: 'overwrites' }],
  });
  expect(nodesOf('cause')[0]?.text).toBe(
    '1. ann: update db.accounts[1].balance 100 -> 101 !! overwrites',
  );
});

/** The text of the verdict in the image. Graphviz's JSON output garbles backslashes. */
async function verdictOf(name: string): Promise<string> {
  const property = { ...exclusion.property, name, reason: name };
  const svg = await graphviz(traceToDot({ ...exclusion, steps: [], property }));
  expect(svg.match(/(?<=<title>)(?!lane|final)[^<]*/g)).toEqual(['trace', 'verdict']);
  const lines = /<title>verdict.*?<\/g>/s.exec(svg)?.[0].match(/[^>]+(?=<\/text>)/g) ?? [];
  return lines.join(' ').replaceAll(/&#?(\w+);/g, (entity, code) => ENTITIES[code] ?? entity);
}

const ENTITIES: Record<string, string> = { amp: '&', lt: '<', gt: '>', quot: '"', 160: ' ' };

test.each(['"] a [label="', '\\N \\G \\l \\', '&amp; &#65; <b>b</b>', '*/ a /* // }', 'a\nb\rc'])(
  'the name %j stays text',
  async (name) => {
    expect(await verdictOf(name)).toContain(name.replace('\n', '\\n').replace('\r', '\\r'));
  },
);

test('bounds and the bytes of a network are spelt in ASCII', async () => {
  expect(await verdictOf('log ≤ 2, ‹rain⏎›')).toContain('log <= 2, <rain\\n>');
});

test('a very long word is truncated', async () => {
  expect(await verdictOf('&'.repeat(20_000))).toMatch(/^Violated: [& ]+\.\.\. [& ]+\.\.\.$/);
});
