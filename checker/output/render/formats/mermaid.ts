import { escapeInvisible } from '../../../language/values/escape.ts';
import { attemptedStep } from '../../../search/semantics/transition.ts';
import { briefDescriptionOf, formatMessage } from '../../../search/semantics/transition-text.ts';
import { withThrowingStep } from '../../../search/trace/causes/throwing-step.ts';
import type { Trace } from '../../../search/trace/trace.ts';
import { reasonSummary } from '../../../search/trace/trace.ts';
import { type DisplayStep, displayStepsOf, lanesOf } from '../../display/display-steps.ts';
import { describeInitialState } from '../../display/initial-state.ts';
import { describeEnding } from '../../display/phrases.ts';
import { briefLinesOf } from '../../display/step-lines.ts';
import { storyOf } from '../adversary-story.ts';
import { traceHeadline, verdictLine } from '../heading.ts';
import { withKeyedRows } from '../statements/rows.ts';
import { timeSuffix } from '../step-text.ts';

/** Mermaid draws no more than 50,000 characters. */
const MAX_LENGTH = 45_000;

/**
 * Exports a trace as a Mermaid sequence diagram, which GitHub renders in Markdown. Each arrow appears at the step where its message arrives
 * or is lost. If the trace is too long for Mermaid, only its last steps are shown.
 */
export function traceToMermaid(original: Trace): string {
  const trace = withThrowingStep(storyOf(original));
  const { steps, loop = steps.length } = trace;
  const laneNames = lanesOf(trace);
  const lanes = laneNames.length === 0 ? [trace.spec] : laneNames;
  const allLanes = lanes.length === 1 ? 'p0' : `p0,p${lanes.length - 1}`;
  const participant = (process: string | undefined) =>
    process === undefined ? allLanes : `p${lanes.indexOf(process)}`;
  const blocks = displayStepsOf(withKeyedRows(trace)).map((step) =>
    stepLines(step, participant).join('\n'),
  );
  const start = countOmitted(blocks);
  const cycle = blocks.slice(Math.max(start, loop));
  const end = describeEnding(trace);
  return [
    'sequenceDiagram',
    ...lanes.map((name, lane) => `  participant p${lane} as ${escapeText(name)}`),
    note(allLanes, [traceHeadline(trace)]),
    ...describeInitialState(trace).map(({ process, text }) =>
      note(participant(process), [`begins with ${text}`]),
    ),
    ...(start > 0 ? [note(allLanes, [`steps 1 to ${start} are omitted`])] : []),
    ...blocks.slice(start, loop),
    ...(cycle.length > 0 ? ['  loop forever', ...cycle, '  end'] : []),
    ...(end === undefined ? [] : [note(allLanes, [end])]),
    note(allLanes, [verdictLine(trace), ...reasonSummary(trace.property.reason).split('\n')]),
    '',
  ].join('\n');
}

/** The number of steps to leave out at the beginning. */
function countOmitted(steps: readonly string[]): number {
  let remaining = MAX_LENGTH;
  const last = steps.findLastIndex((step) => {
    remaining -= step.length + 1;
    return remaining < 0;
  });
  return last + 1;
}

/** A step: its message if it has one, and what it changed. */
function stepLines(
  step: DisplayStep,
  participant: (process: string | undefined) => string,
): readonly string[] {
  const { number, transition, lane } = step;
  const actor = participant(lane);
  const effects = briefLinesOf(step).map(({ text }) => text);
  const attempted = attemptedStep(transition);
  if (!('message' in attempted))
    return [
      note(actor, [`${number}. ${briefDescriptionOf(transition)}${timeSuffix(step)}`, ...effects]),
    ];
  const { arrow, prefix } = ARROWS[transition.kind === 'crash' ? 'crash' : attempted.kind];
  const text = `${number}. ${prefix}${formatMessage(attempted.message)}`;
  return [
    `  ${participant(attempted.from)}${arrow}${actor}: ${escapeText(text)}`,
    ...(effects.length === 0 ? [] : [note(actor, effects)]),
  ];
}

const note = (participants: string, lines: readonly string[]): string =>
  `  Note over ${participants}: ${lines.map(escapeText).join('<br/>')}`;

/** The arrow for each kind of message transition, and the prefix of its label. */
const ARROWS = {
  deliver: { arrow: '->>', prefix: '' },
  crash: { arrow: '->>', prefix: 'crashes handling ' },
  discard: { arrow: '-x', prefix: 'missed: ' },
  loss: { arrow: '--x', prefix: 'lost: ' },
  duplication: { arrow: '-->>', prefix: 'duplicated: ' },
} as const;

/** Escapes a string for Mermaid and HTML. */
const escapeText = (text: string): string =>
  escapeInvisible(text)
    .replaceAll(/[#;<>&]/g, (character) => `#${character.charCodeAt(0)};`)
    .replaceAll(/\s+/g, ' ');
