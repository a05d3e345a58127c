/** The violations by tasks that fail or hang, and the entries of `accept` with which a spec declares such an ending intended. */

import {
  NO_HANG,
  NO_TASK_ERROR,
  NO_TASK_FAILURE,
} from '../../language/model/built-in-properties.ts';
import type { TaskViolation } from '../../language/model/instance.ts';
import { ADD_TO_ACCEPT, acceptLine } from '../../language/spec/accept.ts';
import { redactProse } from '../../language/values/secrets.ts';
import {
  type Diagnosis,
  type FailureId,
  type Intentions,
  isBug,
  violationText,
  type Wait,
} from './failures.ts';

const THROWS = 'task-throws: ';

/** How much of a message the suggested entry quotes. */
const QUOTED_LENGTH = 50;

const inOneLine = (message: string): string => message.replace(/\s+/g, ' ').trim();

/**
 * The subject of the entry that accepts an error: a part of its message, or the name of its task. A task's name never counts as a mere part
 * of a message. An entry without a subject accepts the errors of all tasks.
 */
export function subjectAccepting(
  { task, message }: FailureId,
  { tasks, accept = {} }: Intentions,
): string | undefined {
  const text = inOneLine(message);
  const isPart = (subject: string) =>
    !tasks.some((name) => `${subject}.`.startsWith(`${name}.`)) && text.includes(subject);
  const found = Object.keys(accept)
    .flatMap((key) => (key.startsWith(THROWS) ? key.slice(THROWS.length) : []))
    .find((subject) => subject === task || subject === text || isPart(subject));
  return found ?? ('task-throws' in accept ? task : undefined);
}

/** The beginning of a message. It ends before any secret, whose placeholder would not match the message. */
function quotedPart(message: string): string {
  const text = inOneLine(message);
  const shown = redactProse(text);
  let end = 0;
  while (end < QUOTED_LENGTH && end < text.length && text[end] === shown[end]) end++;
  return end === text.length ? text : text.slice(0, end).replace(/ \S*$/, '');
}

export function failureViolation(failure: FailureId, diagnosis: Diagnosis): TaskViolation {
  const reason = violationText(diagnosis);
  if (isBug(failure.kind)) return { name: NO_TASK_FAILURE, reason };
  const line = acceptLine([
    { code: 'task-throws', subject: quotedPart(failure.message) || failure.task },
  ]);
  const remedy = `If this error is intended, ${ADD_TO_ACCEPT}. Any part of its message will do.\n${line}`;
  return { name: NO_TASK_ERROR, reason, remedy };
}

export function hangViolation(waits: readonly Wait[]): TaskViolation {
  const line = acceptLine(waits.map(({ task }) => ({ code: 'task-waits-forever', subject: task })));
  const remedy = `If the wait is intended, as that of an idle worker is, ${ADD_TO_ACCEPT}:\n${line}`;
  return {
    name: NO_HANG,
    reason: waits.map(({ name, text }) => `${name} ${text}`).join('; '),
    remedy,
  };
}
