/**
 * Exports a trace as a graph for Graphviz to lay out: a node for each step, and edges for messages and for the order within a lane.
 * `group` keeps a lane in one column, and `minlen` gives each step its own row. Edges have no labels, which other edges could cross.
 */

import { isFault } from '../../../search/semantics/configured-system.ts';
import { withThrowingStep } from '../../../search/trace/causes/throwing-step.ts';
import { tornWriteAdvice } from '../../../search/trace/causes/torn-writes.ts';
import {
  type DisplayStep,
  describeUndelivered,
  displayStepsOf,
  effectsOf,
  isIgnored,
} from '../../../search/trace/display-steps.ts';
import { describeEnding, describeFairness, reasonSummary } from '../../../search/trace/phrases.ts';
import { describeReads } from '../../../search/trace/shared-reads.ts';
import type { Trace } from '../../../search/trace/trace.ts';
import { storyOf } from '../adversary-story.ts';
import { laneHeaders, lanesToDraw } from '../chart-lanes.ts';
import { CHANGE } from '../chart-style.ts';
import { dotComment, dotLabel } from '../dot-syntax.ts';
import { describeSettings, describeVariant, headline, verdictLine } from '../heading.ts';
import { laneIndex } from '../sequence-diagram.ts';
import { foldStatements } from '../statements/folding.ts';
import { paragraph } from '../text.ts';
import { abstractStep, transitionText } from '../trace-text.ts';

/** The maximum width of the text in a step's node, in points. */
const NODE_WIDTH = 300;

/** The look of each `class` of nodes and edges. */
const STYLES = {
  initial: 'fillcolor=gray92',
  loop: 'color=purple4, peripheries=2',
  repeat: 'color=purple4, penwidth=3',
  fault: 'fillcolor=peachpuff',
  restart: 'fillcolor=honeydew2',
  cause: 'fontcolor=orangered4, color=red3, penwidth=3',
  message: 'color=dodgerblue4',
  lost: 'color=orangered3, style=dashed',
  violation: 'fillcolor=orangered3, fontcolor=white',
  witness: 'fillcolor=darkgreen, fontcolor=white',
  pruned: 'fillcolor=cornsilk',
};
type Class = keyof typeof STYLES;

/** A node below the header of its lane. */
interface Row {
  readonly id: string;
  readonly lane: string | undefined;
  readonly lines: readonly string[];
  readonly classes: readonly Class[];
  readonly received?: DisplayStep['received'];
}

/** The source lists the steps in order, each with the edges that lead to it. */
export function traceToDot(original: Trace): string {
  const trace = withThrowingStep(storyOf(original));
  const steps = allSteps(trace);
  const lanes = lanesToDraw(trace, steps, false);
  const rows = steps.map((step) => stepRow(trace, step));
  const title = [headline(trace), ...describeVariant(trace), describeSettings(trace).join(', ')];
  const statements = [
    ...dotComment(`${verdictLine(trace)}\n${trace.property.reason}`),
    '// To render this file: dot -Tsvg -O FILE.dot',
    '',
    'graph [layout=dot, ranksep=0.15, nodesep=0.5, fontname=Helvetica, labelloc=t, labeljust=l]',
    'node [shape=box, style="rounded,filled", fillcolor=white, fontname=Helvetica, fontsize=11]',
    'edge [color=gray60, arrowhead=none]',
    labelOf([...title, ''], 2 * NODE_WIDTH),
    '',
    ...headerStatements(trace, lanes),
    ...rowStatements(rows, lanes),
    '',
    ...verdictStatements(trace, rows.at(-1)?.id ?? 'lane1'),
  ];
  return `digraph trace {\n${statements.map((line) => line && `  ${line}`).join('\n')}\n}\n`;
}

/** No step is omitted. Those against a real database have their changes by row, and say why they matter. */
function allSteps(trace: Trace): readonly DisplayStep[] {
  const steps = displayStepsOf(trace).map((step) => ({ ...step, isNoOp: false }));
  if (!trace.primaryKeys) return steps;
  return foldStatements(trace, true).map(({ changes, note }, index) => ({
    ...steps[index]!,
    shared: changes,
    wrongResults: note ? [note] : [],
  }));
}

function stepRow(trace: Trace, step: DisplayStep): Row {
  const { number, lane, transition, wrongResults, received } = step;
  const classes: Class[] = [];
  if (number > (trace.loop ?? Infinity)) classes.push('loop');
  if (isFault(transition)) classes.push('fault');
  if (transition.kind === 'restart') classes.push('restart');
  if (wrongResults.length > 0) classes.push('cause');
  const lines = [
    ...(number - 1 === trace.loop ? ['From here, the steps repeat forever:'] : []),
    `${number}. ${lane === undefined ? '' : `${lane}: `}${transitionText(step)}`,
    ...(isIgnored(step) ? ['no effect'] : []),
    ...describeReads(step.sharedReads),
    ...effectsOf({ ...step, wrongResults: wrongResults.map((line) => `!! ${line}`) }),
    ...describeUndelivered(step.sends),
    ...abstractStep(trace, step),
  ];
  return { id: `step${number}`, lane, lines, classes, received };
}

/** A node for each lane, with its initial state. */
function headerStatements(trace: Trace, lanes: readonly string[]): readonly string[] {
  const headers = laneHeaders(trace, lanes, NODE_WIDTH, Array(lanes.length).fill(NODE_WIDTH));
  const nodes = headers.map((header, lane) => {
    const label = labelOf(header.flatMap(({ lines }) => lines));
    return `lane${lane + 1} [group=lane${lane + 1}, ${styleOf('initial')}${label}]`;
  });
  const order = headers.map((_, lane) => `lane${lane + 1}`).join(' -> ');
  return [...nodes, `{ rank=same; edge [style=invis]; ${order} }`];
}

function rowStatements(rows: readonly Row[], lanes: readonly string[]): readonly string[] {
  const idOf = (number: number, lane: number) => rows[number - 1]?.id ?? `lane${lane + 1}`;
  const latest = lanes.map(() => 0);
  return rows.flatMap((row, index) => {
    const { id, lines, classes, received } = row;
    const [number, lane] = [index + 1, laneIndex(lanes, row)];
    const previous = latest[lane]!;
    latest[lane] = number;
    const statements = [
      '',
      `${id} [group=lane${lane + 1}, ${styleOf(...classes)}${labelOf(lines)}]`,
      `${idOf(previous, lane)} -> ${id} [minlen=${number - previous}]`,
    ];
    if (received === undefined) return statements;
    const sender = idOf(received.start, lanes.lastIndexOf(received.from));
    const isLost = received.end?.step === number && received.end.how !== 'deliver';
    return [...statements, arrow(sender, id, isLost ? 'lost' : 'message')];
  });
}

/** The verdict follows the node `last`. In a cycle, an arrow leads from the last step back to the first. */
function verdictStatements(trace: Trace, last: string): readonly string[] {
  const { property, steps, loop = steps.length } = trace;
  const lines = [
    verdictLine(trace),
    ...reasonSummary(property.reason).split('\n'),
    describeEnding(trace) ?? [],
    describeFairness(trace) ?? [],
    tornWriteAdvice(trace),
  ].flat();
  return [
    ...(loop < steps.length ? [arrow(`step${steps.length}`, `step${loop + 1}`, 'repeat')] : []),
    `verdict [${styleOf(property.shows)}${labelOf(lines, 2 * NODE_WIDTH)}]`,
    `${last} -> verdict [style=invis]`,
  ];
}

const arrow = (from: string, to: string, kind: Class): string =>
  `${from} -> ${to} [${styleOf(kind)}arrowhead=normal, constraint=false]`;

/** The attributes of the classes, each followed by a comma. */
const styleOf = (...classes: readonly Class[]): string =>
  classes.length === 0
    ? ''
    : `class="${classes.join(' ')}", ${classes.map((name) => STYLES[name]).join(', ')}, `;

const labelOf = (lines: readonly string[], width = NODE_WIDTH): string =>
  dotLabel(lines.flatMap((line) => paragraph(line, CHANGE, width).lines));
