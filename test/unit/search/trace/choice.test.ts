import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { traceFromJson } from '../../../../checker/output/render/trace-json.ts';
import { traceToText } from '../../../../checker/output/render/trace-text.ts';
import { replayTrace } from '../../../../checker/search/trace/replay.ts';
import { observedRemoveSetSpec } from '../../../../specs/observed-remove-set.ts';

const FILE = 'counterexamples/observed-remove-set/last-write-wins.json';

test("a trace records the model's label for a choice, and replays without it", () => {
  const trace = traceFromJson(readFileSync(FILE, 'utf8'));
  expect(trace.steps[0]).toMatchObject({ transition: { kind: 'act', action: 'add' }, choice: 'a' });
  expect(traceToText(trace)).toContain('replica-1  add a\n');
  const steps = trace.steps.map(({ choice: _, ...step }) => step);
  const configuration = configure(observedRemoveSetSpec, {
    variant: 'last-write-wins',
    set: trace.parameters,
  });
  const result = replayTrace({ ...trace, steps }, configuration);
  expect(result).toMatchObject({ verdict: 'confirmed', trace: { steps: trace.steps } });
});
