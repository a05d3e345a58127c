import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { storyOf } from '../../../../checker/output/render/adversary-story.ts';
import { traceToMermaid } from '../../../../checker/output/render/formats/mermaid.ts';
import { traceToDiagram } from '../../../../checker/output/render/trace-diagram.ts';
import { traceFromJson } from '../../../../checker/output/render/trace-json.ts';
import { traceToText } from '../../../../checker/output/render/trace-text.ts';

const saved = traceFromJson(readFileSync('counterexamples/zyzzyva/as-published.json', 'utf8'));

test("Zyzzyva's flaw is shown in 22 steps, and its file keeps all 33", () => {
  expect(traceToText(saved)).toContain("22 steps (33 with the adversary's bookkeeping)");
  expect(traceToDiagram(saved).boxes.filter(({ name }) => /^step_/.test(name))).toHaveLength(22);
  expect(traceToText(saved) + traceToMermaid(saved)).not.toMatch(/in flight|certificate formed/);
});

test('a certificate names its signers, and the step of a certificate within it', () => {
  const { steps } = storyOf(saved);
  expect(steps[6]?.transition).toMatchObject({ action: 'forms commit certificate' });
  expect(steps.find(({ overruled }) => overruled)?.signatures).toEqual([
    'replica-2 and replica-3 signed viewChange {round 2, prepared {round 1, value Y}, certificate none}',
    'a TRAITOR signed viewChange {round 2, prepared none, certificate {round 0, value X}}, using step 7',
    'this justifies order {round 2, value X}',
  ]);
});

test('each delivery refers to the step that sent its message', () => {
  const { steps } = storyOf(saved);
  expect.assertions(10);
  for (const { transition, sentAt = 0 } of steps)
    if (transition.kind === 'deliver')
      expect(steps[sentAt - 1]?.sent).toContainEqual({
        to: transition.process,
        message: transition.message,
      });
});

test('the frames of a storyboard move with their steps', () => {
  const frames = saved.steps.map((_, index) => ({ step: index + 1, shows: {} }));
  expect(storyOf({ ...saved, frames }).frames).toEqual(frames.slice(0, 22));
});
