/** The labels of the step boxes and message arrows in a sequence diagram. */

import { describeEvent } from '../../search/semantics/transition-text.ts';
import {
  type DisplayStep,
  deliveryStatus,
  describeOrigin,
  describeUndelivered,
  isIgnored,
} from '../../search/trace/display-steps.ts';
import { briefFields } from '../../search/trace/phrases.ts';
import { CHANGE, messageName, NOTE, SMALL, TITLE, WRONG_RESULT } from './chart-style.ts';
import { type Arrow, isStub } from './message-arrows.ts';
import { type Paragraph, paragraph, type TextStyle } from './text.ts';

/** The label of a step's box: its number and transition, the changes, a variant's wrong results, and the messages that never arrive. */
export function stepText(step: DisplayStep, width: number): readonly Paragraph[] {
  return [
    paragraph(`${step.number}. ${stepTitle(step)}`, TITLE, width),
    ...[...step.changes, ...step.signatures].map((line) => paragraph(line, CHANGE, width)),
    ...step.wrongResults.map((line) => paragraph(line, WRONG_RESULT, width)),
    ...notesOf(step).map((line) => paragraph(line, NOTE, width)),
  ];
}

/** The label of the box of a missing message. */
export const missingText = (arrow: Arrow, width: number): readonly Paragraph[] => [
  paragraph(arrow.lifetime.message.kind, TITLE, width),
  ...(isStub(arrow) ? [paragraph(describeOrigin(arrow.lifetime), CHANGE, width)] : []),
  paragraph(deliveryStatus(arrow.lifetime), CHANGE, width),
];

/** The title of a step: `receives vote`. A `lie` is a Byzantine process's arbitrary message. */
export const stepTitle = ({ transition, isByzantine }: DisplayStep): string =>
  transition.kind === 'lie'
    ? `lies to ${transition.to}`
    : describeEvent(transition, isByzantine, ({ kind }) => kind);

/** The effects of a step that its arrows do not show. */
const notesOf = (step: DisplayStep): readonly string[] => [
  ...(isIgnored(step) ? ['no effect'] : []),
  ...step.historyChanges,
  ...describeUndelivered(step),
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
  const caption = {
    box: '',
    loss: `${toStep}. lost`,
    duplication: `${toStep}. duplicated`,
    'next iteration': '',
    missing: '',
  }[endsAt];
  return {
    above: [...paragraphs(caption, TITLE, width), paragraph(name, messageName(colour), width)],
    below: [
      ...paragraphs(fields, SMALL, width),
      ...paragraphs(
        endsAt === 'duplication' && isInFlight(sends) ? COPY_IN_FLIGHT : '',
        NOTE,
        width,
      ),
    ],
  };
}

const COPY_IN_FLIGHT = 'the copy has not arrived';

/** Whether the copy that a duplication made stays in flight. */
const isInFlight = ([copy]: DisplayStep['sends']): boolean =>
  copy !== undefined && !copy.end && !copy.lostAt && copy.duplicatedAt.length === 0;

const paragraphs = (text: string, style: TextStyle, width: number): readonly Paragraph[] =>
  text === '' ? [] : [paragraph(text, style, width)];
