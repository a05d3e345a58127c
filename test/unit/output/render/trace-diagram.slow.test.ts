import { readFileSync } from 'node:fs';
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { displayStepsOf } from '../../../../checker/output/display/display-steps.ts';
import type { Box, Point, Polyline } from '../../../../checker/output/render/diagram.ts';
import { drawSequenceDiagram } from '../../../../checker/output/render/sequence-diagram.ts';
import { traceToDiagram } from '../../../../checker/output/render/trace-diagram.ts';
import { traceFromJson } from '../../../../checker/output/render/trace-json.ts';
import type { Trace } from '../../../../checker/search/trace/trace.ts';
import { runs } from '../../../support/samples.ts';
import { traceToSvg } from './trace-to-svg.ts';
import {
  everyEnvironment,
  everyFault,
  exclusion,
  gossipTrace,
  lostCount,
  manyCalls,
  prepared,
  staleRead,
} from './traces.ts';

describe('the drawing of', () => {
  test.each([
    ['a violation', 'lock-server', exclusion],
    ['every fault', 'every-fault', everyFault],
    ['everything that the environment does', 'every-environment', everyEnvironment],
    ['a state-machine model', 'counters', prepared],
    ['threads that share memory', 'counting', lostCount],
    ['a call that cannot be linearized', 'stale-read', staleRead],
    ['one such call among many', 'many-calls', manyCalls],
  ])('%s', async (_, name, trace) => {
    await expect(traceToSvg(trace)).toMatchFileSnapshot(`golden/${name}.svg`);
  });
});

test('a message that is never received is named in the step that sends it', () => {
  const steps = exclusion.steps.slice(0, 1);
  expect(traceToSvg({ ...exclusion, steps })).toContain('sends acquire to server (has not');
});

test('a message that a cycle receives in its next round has an arrow to the end of this one', () => {
  const [acquire, receive] = exclusion.steps;
  const steps = [acquire!, receive!, acquire!];
  const trace = { ...exclusion, steps, loop: 1 };
  expect(traceToSvg(trace)).toContain('sends acquire to server (arrives');
  const onward = traceToDiagram(trace).lines.find(({ name }) => name === 'message_3_on_1');
  expect(onward).toMatchObject({ arrow: true });
});

const committedDiagram = (name: string) =>
  traceToDiagram(traceFromJson(readFileSync(`counterexamples/${name}.json`, 'utf8')));

test('a message that is in flight from the start passes below the headers of the lanes', () => {
  const { boxes, lines } = committedDiagram('two-phase-commit/decides-alone');
  const { centre, height } = boxes.find(({ name }) => name === 'lane_1')!;
  const [start] = lines.find(({ name }) => name === 'message_0_4')!.points;
  expect(start!.y).toBeGreaterThan(centre.y + height / 2 + 2);
});

test('four steps that do not fit on the first screen get a storyboard', () => {
  const { boxes } = committedDiagram('etcd-raft/wrong-majority');
  expect(boxes.find(({ name }) => name === 'verdict')?.centre.y).toBeLessThan(550);
});

test('a state-machine model without actors gets a table of all its steps instead of a chart', () => {
  const names = committedDiagram('consensus/two-choices').boxes.map(({ name }) => name);
  expect(names.filter((name) => /^(frame|step)_\d+$/.test(name))).toEqual(
    [0, 1, 2, 3, 4].map((step) => `frame_${step}`),
  );
});

const traces: fc.Arbitrary<Trace> = fc
  .tuple(
    fc.integer({ min: 1, max: 7 }),
    fc.constantFrom('unordered', 'fifo'),
    fc.array(fc.nat(10_000), { maxLength: 40 }),
  )
  .map(([nodes, network, draws]) => gossipTrace(nodes, network, draws));

const overlap = (a: Box, b: Box): boolean =>
  Math.abs(a.centre.x - b.centre.x) * 2 < a.width + b.width - 1 &&
  Math.abs(a.centre.y - b.centre.y) * 2 < a.height + b.height - 1;

/** A box of text without its margins, which may overlap those of its neighbours. */
const tight = (box: Box): Box =>
  box.style === undefined ? { ...box, width: box.width - 14 } : box;

/** Whether a straight line goes through the inside of a box. Tests many points of the line. */
function crosses([from, to]: readonly [Point, Point], { centre, width, height }: Box): boolean {
  return Array.from({ length: 101 }, (_, index) => index / 100).some((part) => {
    const x = from.x + part * (to.x - from.x);
    const y = from.y + part * (to.y - from.y);
    return Math.abs(x - centre.x) < width / 2 - 1 && Math.abs(y - centre.y) < height / 2 - 1;
  });
}

const segments = ({ points }: Polyline): readonly (readonly [Point, Point])[] =>
  points.slice(1).map((to, index) => [points[index]!, to]);

describe('for random traces', () => {
  test('no boxes overlap', () => {
    fc.assert(
      fc.property(traces, (trace) => {
        // A frame, or a row of a table, contains the boxes of its values.
        const isInFrame = ({ name }: Box) =>
          /^(frame_\d+|owners|fields|legend|rule|frames_loop|frames_end)_/.test(name);
        const boxes = traceToDiagram(trace)
          .boxes.filter((box) => !isInFrame(box))
          .map(tight);
        for (const [index, box] of boxes.entries())
          for (const other of boxes.slice(index + 1))
            expect(overlap(box, other) ? `${box.name} and ${other.name}` : '').toBe('');
      }),
      { numRuns: runs(60) },
    );
  });

  test('no message runs through the box of a step', () => {
    fc.assert(
      fc.property(traces, (trace) => {
        const { boxes, lines } = traceToDiagram(trace);
        const steps = boxes.filter(({ name }) => name.startsWith('step_'));
        const messages = lines.filter(({ name }) => name.startsWith('message_'));
        const through = messages.flatMap((message) =>
          steps
            .filter((box) => segments(message).some((segment) => crosses(segment, box)))
            .map(({ name }) => `${message.name} through ${name}`),
        );
        expect(through).toEqual([]);
      }),
      { numRuns: runs(60) },
    );
  });

  test('every step with an effect is shown once in the chart', () => {
    fc.assert(
      fc.property(traces, (trace) => {
        const { boxes } = drawSequenceDiagram(trace, 0);
        const numbers = boxes.flatMap(({ text }) =>
          text.flatMap(({ lines }) => lines[0]?.match(/^(\d+)\. /)?.[1] ?? []),
        );
        expect(numbers.map(Number).toSorted((a, b) => a - b)).toEqual(
          displayStepsOf(trace).flatMap(({ isNoOp, number }) => (isNoOp ? [] : [number])),
        );
      }),
      { numRuns: runs(60) },
    );
  });
});
