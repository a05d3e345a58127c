import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { traceToDot } from '../../../../checker/output/render/formats/dot.ts';
import { traceToDiagram } from '../../../../checker/output/render/trace-diagram.ts';
import { traceFromJson } from '../../../../checker/output/render/trace-json.ts';

const trace = traceFromJson(
  readFileSync('counterexamples/paxos/ignores-the-accepted-value.json', 'utf8'),
);

test('the diagram, its storyboard and the graph give a thick border to the same step', () => {
  const inGraph = traceToDot(trace).match(/(?<=step)\d+(?= .*class="key cause")/g);
  const thick = traceToDiagram(trace).boxes.filter(({ style }) => style?.thickness === 3);
  expect(inGraph).toHaveLength(1);
  const frame = trace.frames!.findIndex(({ step }) => step === Number(inGraph)) + 1;
  expect(thick.map(({ name }) => name)).toEqual([`frame_${frame}`, `step_${inGraph}`]);
});

test('the sender names a message that has not arrived, also if others have received it', () => {
  const unwrapped = traceToDot(trace).replaceAll(/\\l" \+\s+" +/g, ' ');
  expect(unwrapped).toMatch(/sends prepare \{ballot \d\} to acceptor-3 \(has not/);
});
