import { readdirSync, readFileSync } from 'node:fs';
import { beforeAll, describe, expect, test } from 'vitest';
import { exportedSpecs } from '../../../../checker/language/spec/exported-specs.ts';
import { briefMessage } from '../../../../checker/output/display/phrases.ts';
import { traceFromJson } from '../../../../checker/output/render/trace-json.ts';
import type { Transition } from '../../../../checker/search/semantics/transition.ts';
import * as fencing from '../../../../specs/fencing.ts';
import * as paxos from '../../../../specs/paxos.ts';
import * as raft from '../../../../specs/raft.ts';
import * as twoPhaseCommit from '../../../../specs/two-phase-commit.ts';
import { plain, textsIn, viewsOf } from './views.ts';

const classics = exportedSpecs({ fencing, paxos, raft, twoPhaseCommit });

const saved = classics.flatMap((spec) =>
  readdirSync(`counterexamples/${spec.name}`)
    .filter((name) => name.endsWith('.json'))
    .map((name) => [`counterexamples/${spec.name}/${name}`, spec] as const),
);

/** A message that a later step receives has no note. */
const isArrow = (line: string) => line.startsWith('sends ') && !line.endsWith(')');

const IN_FLIGHT = /\((has not arrived|arrives in the next iteration|is ignored)\)$/;

const messageIn = (line: string) => line.split(' to ')[0];

/** A line may be cut, if that is marked. */
const lineLike = (shown: string | undefined, whole: string) =>
  shown?.endsWith('...') && whole.startsWith(shown.slice(0, -3)) ? shown : whole;

/** The report leaves a message, and the rest of its multicast, to the step that receives it, unless a step only replies. */
function inReport(lines: readonly string[], { kind }: Transition): readonly string[] {
  if (kind === 'deliver' && lines.every((line) => line.startsWith('sends '))) return lines;
  const received = lines.filter(isArrow).map(messageIn);
  const isRest = (line: string) => IN_FLIGHT.test(line) && received.includes(messageIn(line));
  return lines.filter((line) => !isArrow(line) && !isRest(line));
}

/** A chart draws a message that arrives as an arrow, and the abstract step of a refinement in a lane of its own. */
const inChart = (lines: readonly string[]) =>
  lines.filter((line) => !isArrow(line) && !/^!?= /.test(line));

/** Only the command knows the names of a rule's parameters, so the test in the browser checks those. */
const withoutParameters = (line: string) =>
  line.startsWith('!!') ? line.replaceAll(/(?<=\(|, )\w+: /g, '') : line;

describe.each(saved)('%s', (path, spec) => {
  const trace = traceFromJson(readFileSync(path, 'utf8'));
  let all: ReturnType<typeof viewsOf>;
  beforeAll(() => {
    all = viewsOf(trace, spec);
  });

  test('the four views give each step the same lines', () => {
    const { steps, charts, text } = all;
    for (const [index, { transition }] of trace.steps.entries()) {
      const number = index + 1;
      const [title = '', ...lines] = steps.graph(number);
      const expectIn = (view: keyof typeof charts, expected: readonly string[]) => {
        const texts = ['loss', 'duplication'].includes(transition.kind)
          ? textsIn(charts[view], `below_${number}`).filter((line) => line.startsWith('the copy'))
          : steps[view](number).slice(1);
        const shown = texts.filter((line) => !/^on an \w+ connection$/.test(line)).map(plain);
        expect(shown, `step ${number} in the ${view}`).toEqual(
          expected.map((line, at) => lineLike(shown[at], plain(line))),
        );
      };
      expectIn('explorer', inChart(lines).map(withoutParameters));
      const [report] = steps.report(number);
      if (report === undefined) {
        // The report and the diagram fold ticks, and say so if they omit a step without an effect.
        expect(title).toMatch(
          lines.join() === 'no effect' && text.includes('omitted') ? /receives/ : /tick/,
        );
        continue;
      }
      expect(plain(report)).toBe(
        plain(title.replace('.', '') + inReport(lines, transition).join('')),
      );
      expectIn('diagram', inChart(lines));
    }
  });

  test('each view shows the fields of every message', () => {
    const { steps, charts } = all;
    const numbers = trace.steps.map((_, index) => index + 1);
    const arrowsIn = (chart: (typeof charts)['diagram'], number: number) => [
      ...textsIn(chart, `above_${number}`),
      ...textsIn(chart, `below_${number}`),
    ];
    const views = {
      report: numbers.map(steps.report),
      graph: numbers.map(steps.graph),
      diagram: numbers.map((at) => [...arrowsIn(charts.diagram, at), ...steps.diagram(at)]),
      explorer: numbers.map((at) => [...arrowsIn(charts.explorer, at), ...steps.explorer(at)]),
    };
    const bare = (text: string) => plain(text).replaceAll(/[{}]|\(copy\)/g, '');
    for (const [index, { sent }] of trace.steps.entries())
      for (const { message } of sent)
        for (const [name, view] of Object.entries(views))
          expect(bare(view.slice(index).flat().join('')), name).toContain(
            bare(briefMessage(message)),
          );
  });
});
