import { Range } from 'immutable';
import { expect, test } from 'vitest';
import { behaviour, spec, system, vocabulary } from '../../../../checker/index.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { referenceStateGraph } from '../../../../checker/output/display/state-graph.ts';
import { stateGraphToDot } from '../../../../checker/output/render/state-graph-dot.ts';
import { lostUpdateSpec } from '../../../../specs/lost-update.ts';
import { raftSpec } from '../../../../specs/raft.ts';

test('the state graph of a scope has every state once, initial states first, with the parts that vary', () => {
  const graph = referenceStateGraph(configure(lostUpdateSpec, { scope: 'compare and set' }));
  expect([graph.states.length, graph.initial]).toEqual([51, 1]);
  const dot = stateGraphToDot(graph);
  expect(dot.match(/^ {2}s\d+ \[/gm)).toHaveLength(51);
  expect(dot).toContain('s0 -> s1 [label="server-1: sell\\l"];');
  expect(dot).toContain('→ read to database\\l');
});

test('processes have their status and timers as in a trace', () => {
  const { role, protocol, step, start } = vocabulary<never, 'node', 't'>();
  const node = role({ initial: () => step(true, start('t', 3)), timers: { t: () => step(false) } });
  const model = protocol({ name: 'timed', roles: () => ({ node: { count: 1, role: node } }) });
  const timed = spec(model, { about: 'a timer', faults: { crash: 1 }, properties: [] });
  const dot = stateGraphToDot(referenceStateGraph(configure(timed)));
  expect(dot).toContain('label="node true\\l  timer t: 3 ticks\\l');
  expect(dot).toContain('label="node (down) true\\l');
  expect(dot).not.toMatch(/#timed|#down|ahead/);
});

test('a large field is shortened in the tooltip, because Graphviz rejects 16 KB without a break', () => {
  const initial = { rows: Range(0, 4000).toList() };
  const model = system({ name: 'big', define: () => behaviour(initial, { stay: () => false }) });
  const big = spec(model, { about: 'a large field', properties: [] });
  const parts = stateGraphToDot(referenceStateGraph(configure(big))).split('\\');
  expect(parts.filter((part) => part.endsWith('…'))).toHaveLength(1);
  expect(Math.max(...parts.map((part) => Buffer.byteLength(part)))).toBeLessThan(16_000);
});

test('a graph that is too large to read is rejected', () => {
  expect(() => referenceStateGraph(configure(raftSpec))).toThrow(
    /more than 200 states .* choose a scope/,
  );
});
