/** Finds tasks that give up after a statement that the server cannot run at all. Code that catches every error would pass without its tables. */

import { getOrCreate } from '../../language/collections.ts';
import type { Finding } from '../../language/findings/finding.ts';
import type { Response } from '../servers/contract.ts';
import { callName } from '../tasks/status.ts';
import { truncateLine } from '../tasks/step-text.ts';
import type { TaskActor } from './enabled-step.ts';
import type { Task } from './task.ts';

/** PostgreSQL's class 42 without a lack of privileges and objects that exist already, an unknown schema, and the equivalents of Redis. */
const INVALID =
  /^✗ (42(?!501|701|71[02]|723|P0[3-7])|3F000|ERR (unknown (sub)?command|syntax error|wrong number of arguments))/;

/** The invalid statements of one execution. */
export class InvalidStatements {
  /** For each call of each task, the first such error since its last successful statement. */
  readonly #errors = new Map<Task, Map<string, string>>();

  note({ task, call }: TaskActor, { text, signature }: Response): void {
    const errors = getOrCreate(this.#errors, task, () => new Map());
    if (INVALID.test(text)) getOrCreate(errors, call, () => text.slice(2));
    else if (!text.startsWith('✗') && signature !== 'ROLLBACK') errors.delete(call);
  }

  /** The findings at the end. An error that escapes is reported as such, and a fault may have kept a task from continuing. */
  findings(): readonly Finding[] {
    return [...this.#errors].flatMap(([task, errors]) =>
      [...errors].flatMap(([call, error]): readonly Finding[] => {
        if (task.isDown || task.hasLostConnection || task.failures.has(call)) return [];
        const subject = callName(task.definition.original, call);
        return [
          {
            code: 'invalid-statement',
            subject,
            seen: `Task ${subject} catches an error, and then runs no statement successfully: ${truncateLine(error, 120)}.`,
            why: 'The properties may hold only because the code gave up there.',
            remedy: 'Run your migrations before the check, or correct the statement.',
          },
        ];
      }),
    );
  }
}
