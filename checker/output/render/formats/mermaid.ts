import { escapeInvisible } from '../../../language/values/escape.ts';
import { briefDescriptionOf, formatMessage } from '../../../search/semantics/transition-text.ts';
import {
  type DisplayStep,
  displayStepsOf,
  effectsOf,
  lanesOf,
} from '../../../search/trace/display-steps.ts';
import { describeInitialState } from '../../../search/trace/initial-state.ts';
import { describeEnding, reasonSummary } from '../../../search/trace/phrases.ts';
import type { Trace } from '../../../search/trace/trace.ts';
import { headline, verdictLine } from '../heading.ts';
import { withKeyedRows } from '../statements/rows.ts';

/** Mermaid draws no more than 50,000 characters. */
const MOST = 45_000;

/**
 * Exports a trace as a Mermaid sequence diagram, which GitHub renders in Markdown. Each arrow appears at the step where its message arrives
 * or is lost. If the trace is too long for Mermaid, only its last steps are shown.
 */
export function traceToMermaid(trace: Trace): string {
  const { steps, loop = steps.length } = trace;
  const named = lanesOf(trace);
  const lanes = named.length === 0 ? [trace.spec] : named;
  const everywhere = lanes.length === 1 ? 'p0' : `p0,p${lanes.length - 1}`;
  const placeOf = (process: string | undefined) =>
    process === undefined ? everywhere : `p${lanes.indexOf(process)}`;
  const drawn = displayStepsOf(withKeyedRows(trace)).map((scene) =>
    linesOf(scene, placeOf).join('\n'),
  );
  const start = firstShown(drawn);
  const again = drawn.slice(Math.max(start, loop));
  const end = describeEnding(trace);
  return [
    'sequenceDiagram',
    ...lanes.map((name, lane) => `  participant p${lane} as ${escaped(name)}`),
    note(everywhere, [headline(trace)]),
    ...describeInitialState(trace).map(({ process, text }) =>
      note(placeOf(process), [`begins with ${text}`]),
    ),
    ...(start > 0 ? [note(everywhere, [`steps 1 to ${start} are omitted`])] : []),
    ...drawn.slice(start, loop),
    ...(again.length > 0 ? ['  loop forever', ...again, '  end'] : []),
    ...(end === undefined ? [] : [note(everywhere, [end])]),
    note(everywhere, [verdictLine(trace), ...reasonSummary(trace.property.reason).split('\n')]),
    '',
  ].join('\n');
}

/** The number of steps to leave out at the beginning. */
function firstShown(steps: readonly string[]): number {
  let left = MOST;
  const last = steps.findLastIndex((step) => {
    left -= step.length + 1;
    return left < 0;
  });
  return last + 1;
}

/** A step: its message if it has one, and what it changed. */
function linesOf(
  scene: DisplayStep,
  placeOf: (process: string | undefined) => string,
): readonly string[] {
  const { number, transition, lane } = scene;
  const here = placeOf(lane);
  const effects = effectsOf(scene);
  if (!('message' in transition))
    return [note(here, [`${number}. ${briefDescriptionOf(transition)}`, ...effects])];
  const { arrow, prefix } = ARROWS[transition.kind];
  const text = `${number}. ${prefix}${formatMessage(transition.message)}`;
  return [
    `  ${placeOf(transition.from)}${arrow}${here}: ${escaped(text)}`,
    ...(effects.length === 0 ? [] : [note(here, effects)]),
  ];
}

const note = (place: string, lines: readonly string[]): string =>
  `  Note over ${place}: ${lines.map(escaped).join('<br/>')}`;

/** The arrow for each kind of message transition, and the prefix of its label. */
const ARROWS = {
  deliver: { arrow: '->>', prefix: '' },
  discard: { arrow: '-x', prefix: 'missed: ' },
  loss: { arrow: '--x', prefix: 'lost: ' },
  duplication: { arrow: '-->>', prefix: 'duplicated: ' },
} as const;

/** Escapes a string for Mermaid and HTML. */
const escaped = (text: string): string =>
  escapeInvisible(text)
    .replaceAll(/[#;<>&]/g, (character) => `#${character.charCodeAt(0)};`)
    .replaceAll(/\s+/g, ' ');
