/** The lines that describe a step below its title. Every view of a trace takes them from here, and only lays them out. */

import { groupBy } from '../../language/collections.ts';
import { areEqualJson } from '../../language/values/canonical.ts';
import type { DisplayStep } from './display-steps.ts';
import type { MessageLifetime } from './message-lifetimes.ts';
import { briefMessage } from './phrases.ts';
import { describeReads } from './shared-reads.ts';

export interface StepLine {
  /**
   * A `send` is a message that appears nowhere else. An `arrow` is one that a later step receives or loses, and shows with its fields. The
   * `rest` of a multicast equals such a message, but is still in flight. The other kinds are named after the members of `DisplayStep`.
   */
  readonly kind:
    | 'time'
    | 'needless'
    | 'no effect'
    | 'read'
    | 'change'
    | 'shared'
    | 'history'
    | 'signature'
    | 'wrong result'
    | 'send'
    | 'arrow'
    | 'rest'
    | 'abstract';
  readonly text: string;
}

export function linesOf(step: DisplayStep): readonly StepLine[] {
  const lines = (kind: StepLine['kind'], texts: readonly string[]) =>
    texts.map((text) => ({ kind, text }));
  return [
    ...lines('time', step.isLater ? [`at ${step.elapsed}`] : []),
    ...lines('needless', step.needlessNote ? [step.needlessNote] : []),
    ...lines('no effect', step.isIgnored ? ['no effect'] : []),
    ...lines('read', describeReads(step.sharedReads)),
    ...lines('change', step.changes),
    ...lines('shared', step.shared),
    ...lines('history', step.historyChanges),
    ...lines('signature', step.signatures),
    ...lines('wrong result', step.wrongResults),
    ...describeSends(step.sends, step.omittedSends),
    ...lines('abstract', describeAbstractStep(step)),
  ];
}

/** The lines for a list of steps, which leaves a message to the step that receives it, unless it is a reply and the only effect. */
export function briefLinesOf(step: DisplayStep): readonly StepLine[] {
  const lines = linesOf(step);
  const isOnlyReplying =
    step.received !== undefined &&
    lines.every(({ kind }) => ['time', 'needless', ...MESSAGE_KINDS].includes(kind));
  return isOnlyReplying ? lines : lines.filter(({ kind }) => kind !== 'arrow' && kind !== 'rest');
}

export const MESSAGE_KINDS: readonly StepLine['kind'][] = ['send', 'arrow', 'rest'];

/** The wording of the lines of some kinds. */
export const textsOf = (
  lines: readonly StepLine[],
  ...kinds: readonly StepLine['kind'][]
): readonly string[] => lines.filter(({ kind }) => kinds.includes(kind)).map(({ text }) => text);

/**
 * Describes messages with their fields: `sends vote {term 1} to server-2 (has not arrived)`. Those with one fate share a line.
 * @param omitted those whose receiving step a view may omit
 */
export function describeSends(
  sends: readonly MessageLifetime[],
  omitted: readonly MessageLifetime[] = [],
): readonly StepLine[] {
  const noteOf = (sent: MessageLifetime) => (omitted.includes(sent) ? 'is ignored' : fateOf(sent));
  const groups = groupBy(sends, (sent) => `${briefMessage(sent.message)} ${noteOf(sent)}`);
  return [...groups.values()].flatMap((group): readonly StepLine[] => {
    const [first, note] = [group[0]!, noteOf(group[0]!)];
    if (first.isCopy) return note ? [{ kind: 'send', text: `the copy ${note}` }] : [];
    const text = `sends ${briefMessage(first.message)} to ${group.map(({ to }) => to).join(', ')}`;
    if (note === undefined) return [{ kind: 'arrow', text }];
    const isRest =
      first.lostAt === undefined &&
      sends.some((sent) => !noteOf(sent) && areEqualJson(sent.message, first.message));
    return [{ kind: isRest ? 'rest' : 'send', text: `${text} (${note})` }];
  });
}

/** What becomes of a message; undefined if a later step receives, duplicates or loses it. */
function fateOf(sent: MessageLifetime): string | undefined {
  const { start, end, lostAt, duplicatedAt } = sent;
  if (end || duplicatedAt.length > 0 || (lostAt ?? start) > start) return undefined;
  if (sent.arrivesNextIteration) return 'arrives in the next iteration';
  if (lostAt === undefined) return 'has not arrived';
  if (sent.isUndeliverable) return 'lost on a broken connection';
  return sent.isRepeat ? 'already in flight' : 'dropped by a full channel';
}

/** The abstract system's step, on one line; none where it stutters. */
function describeAbstractStep({ abstract }: DisplayStep): readonly string[] {
  if (abstract === undefined || abstract.kind === 'stutters') return [];
  const { system, kind, title, changes } = abstract;
  const detail = changes.length === 0 ? '' : ` (${changes.join(', ')})`;
  return [`${kind === 'unmatched' ? '≠' : '='} ${system}: ${title}${detail}`];
}
