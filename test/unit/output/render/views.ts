/** Reads the text of a step back from each of the four views of a trace. */

import { configure } from '../../../../checker/language/spec/configuration.ts';
import type { Spec } from '../../../../checker/language/spec/spec.ts';
import { pathFromText, pathToText } from '../../../../checker/output/explorer/path.ts';
import { pathOfTrace } from '../../../../checker/output/explorer/path-of-trace.ts';
import { PathReplayer } from '../../../../checker/output/explorer/replayed-path.ts';
import { traceToSave } from '../../../../checker/output/explorer/trace-of-path.ts';
import type { Diagram } from '../../../../checker/output/render/diagram.ts';
import { traceToDot } from '../../../../checker/output/render/formats/dot.ts';
import { drawSequenceDiagram } from '../../../../checker/output/render/sequence-diagram.ts';
import { traceToDiagram } from '../../../../checker/output/render/trace-diagram.ts';
import { traceToText } from '../../../../checker/output/render/trace-text.ts';
import type { Trace } from '../../../../checker/search/trace/trace.ts';

/** A string without its layout, and with the punctuation of a DOT file. */
export const plain = (text: string): string =>
  text
    .replaceAll('→', '->')
    .replaceAll('…', '...')
    .replaceAll('≠', '!=')
    .replaceAll(/[−–]/g, '-')
    .replaceAll(/\s|[,;:]|✗|!!/g, '');

/** The trace that the explorer shows and saves, when its link to a trace is opened. */
export function explored(trace: Trace, spec: Spec): Trace {
  const configuration = configure(spec, {
    variant: trace.variant ?? undefined,
    set: trace.parameters,
  });
  const path = pathFromText(pathToText(pathOfTrace(configuration, trace)!));
  const replayed = new PathReplayer([spec]).replay(path);
  if (typeof replayed === 'string') throw new Error(replayed);
  return traceToSave(replayed, path);
}

/** The paragraphs of a box. */
export const textsIn = ({ boxes }: Diagram, name: string): readonly string[] =>
  boxes.find((box) => box.name === name)?.text.map(({ lines }) => lines.join(' ')) ?? [];

/** For each view, a function that returns the title and the lines of a step. The report joins them, so it returns one string. */
export function viewsOf(trace: Trace, spec: Spec) {
  const [text, dot] = [traceToText(trace), traceToDot(trace)];
  const inChart = (chart: Diagram) => (number: number) =>
    ['step', 'shared'].flatMap((name) => textsIn(chart, `${name}_${number}`));
  const charts = {
    diagram: traceToDiagram(trace),
    explorer: drawSequenceDiagram(explored(trace, spec), 0, { box: 165, arrow: 90 }),
  };
  const steps = {
    report: (number: number) =>
      new RegExp(`^ *${number}  .*(\\n {7}.*)*`, 'm').exec(text)?.slice(0, 1) ?? [],
    graph: (number: number) =>
      (new RegExp(`^  step${number} \\[.*((\\n {4}.*)*)`, 'm').exec(dot)?.[1] ?? '')
        .replaceAll(/\\l"( \+|\])|\\(?=")/g, '')
        .split(/\n {4}"(?! )/)
        .map((line) => line.replaceAll(/\n {4}" /g, ''))
        .filter((line) => line !== '' && !line.startsWith('From here')),
    diagram: inChart(charts.diagram),
    explorer: inChart(charts.explorer),
  };
  return { steps, charts, text, dot };
}
