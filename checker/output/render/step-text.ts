/** The labels of the step boxes and message arrows in a sequence diagram. */

import type { MessageJson } from '../../search/semantics/transition.ts';
import { describeEvent } from '../../search/semantics/transition-text.ts';
import {
  type DisplayStep,
  describeConnection,
  describeUndelivered,
  isIgnored,
} from '../../search/trace/display-steps.ts';
import { briefFields } from '../../search/trace/phrases.ts';
import { describeReads } from '../../search/trace/shared-reads.ts';
import { CHANGE, messageName, NOTE, SMALL, TITLE, WRONG_RESULT } from './chart-style.ts';
import type { Arrow } from './message-arrows.ts';
import { type Paragraph, paragraph, type TextStyle, widthOf } from './text.ts';

/** The label of a step's box: its number and transition, the changes, a variant's wrong results, and the messages that never arrive. */
export function stepText(step: DisplayStep, width: number): readonly Paragraph[] {
  const reads = step.lane === undefined ? describeReads(step.sharedReads) : [];
  return [
    paragraph(`${stepNumber(step)}. ${stepTitle(step)}`, TITLE, width),
    ...[...reads, ...step.changes, ...step.signatures].map((line) =>
      paragraph(
        line,
        { ...CHANGE, bold: step.headlines.includes(line) },
        width,
        step.written.includes(line) ? Infinity : undefined,
      ),
    ),
    ...step.wrongResults.map((line) => paragraph(line, WRONG_RESULT, width)),
    ...notesOf(step).map((line) => paragraph(line, NOTE, width)),
  ];
}

/** The title of a step: `receives vote`. A `lie` is a Byzantine process's arbitrary message. */
export const stepTitle = (step: DisplayStep): string =>
  step.transition.kind === 'lie'
    ? `lies to ${step.transition.to}`
    : stepEvent(step, ({ kind }) => kind);

/** The number of a step, or the range of the ticks that it stands for: `2–4`. */
export const stepNumber = ({ number, ticks }: DisplayStep): string =>
  ticks ? `${number - ticks + 1}–${number}` : `${number}`;

/** The transition of a step without its process, or the ticks that it stands for. */
export function stepEvent(
  { transition, isByzantine, ticks }: DisplayStep,
  format: (message: MessageJson) => string,
): string {
  if (!ticks) return describeEvent(transition, isByzantine, format);
  return transition.kind === 'tick' ? `${ticks} ticks pass` : `its clock ticks ${ticks} times`;
}

/** The effects of a step that its arrows do not show. */
const notesOf = (step: DisplayStep): readonly string[] => [
  ...describeConnection(step),
  ...(isIgnored(step) ? ['no effect'] : []),
  ...step.historyChanges,
  ...describeUndelivered(step.sends),
];

/** The label of an arrow: the kind of the message above its end, and the fields below. */
export interface ArrowText {
  readonly above: readonly Paragraph[];
  readonly below: readonly Paragraph[];
}

export function arrowText(
  { lifetime, endsAt, toStep }: Arrow,
  sends: DisplayStep['sends'],
  colour: string,
  width: number,
): ArrowText {
  const { message, isCopy } = lifetime;
  const fields = briefFields(message);
  const name = isCopy ? `${message.kind} (copy)` : message.kind;
  const nameWidth = Math.max(width, MIN_NAME_WIDTH);
  const caption = {
    box: '',
    loss: `${toStep}. lost`,
    duplication: `${toStep}. duplicated`,
    'next iteration': '',
    'side effect': '',
  }[endsAt];
  return {
    above: [
      ...paragraphs(caption, TITLE, nameWidth),
      paragraph(name, messageName(colour), nameWidth),
    ],
    below: [
      ...paragraphs(fields, SMALL, widthOf(fields, SMALL) > FEW_LINES * width ? nameWidth : width),
      ...paragraphs(
        endsAt === 'duplication' && isInFlight(sends) ? COPY_IN_FLIGHT : '',
        NOTE,
        width,
      ),
    ],
  };
}

/** The kind of a message is one word, which a narrow label should not split. */
const MIN_NAME_WIDTH = 95;

/** Fields that would fill more lines get that width too, so that they are not truncated. */
const FEW_LINES = 4;

const COPY_IN_FLIGHT = 'the copy has not arrived';

/** Whether the copy that a duplication made stays in flight. */
const isInFlight = ([copy]: DisplayStep['sends']): boolean =>
  copy !== undefined && !copy.end && !copy.lostAt && copy.duplicatedAt.length === 0;

const paragraphs = (text: string, style: TextStyle, width: number): readonly Paragraph[] =>
  text === '' ? [] : [paragraph(text, style, width)];
