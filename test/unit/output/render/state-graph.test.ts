import { expect, test } from 'vitest';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { stateGraphToDot } from '../../../../checker/output/render/state-graph-dot.ts';
import { buildStateGraph } from '../../../../checker/search/trace/state-graph.ts';
import { lostUpdateSpec } from '../../../../specs/lost-update.ts';
import { raftSpec } from '../../../../specs/raft.ts';

test('the state graph of a scope has every state once, initial states first, with the parts that vary', () => {
  const graph = buildStateGraph(configure(lostUpdateSpec, { scope: 'compare and set' }));
  expect([graph.states.length, graph.initial]).toEqual([51, 1]);
  const dot = stateGraphToDot(graph);
  expect(dot.match(/^ {2}s\d+ \[/gm)).toHaveLength(51);
  expect(dot).toContain('s0 -> s1 [label="server-1: sell\\l"];');
  expect(dot).toContain('→ read to database\\l');
});

test('a graph that is too large to read is rejected', () => {
  expect(() => buildStateGraph(configure(raftSpec))).toThrow(
    /more than 200 states .* choose a scope/,
  );
});
