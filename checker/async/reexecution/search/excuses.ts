/** Decides which errors and results let a task count as not having run, for `serializable`. */

import { userFrames } from '../../../language/findings/stack.ts';
import type { SerialOptions } from '../../../language/property/property.ts';
import { isObject } from '../../../language/validators.ts';
import { areEqualJson, canonicalJson } from '../../../language/values/canonical.ts';
import { nameOf } from '../enabled-step.ts';
import type { Execution } from '../execution.ts';
import { dataOrName } from '../serialise.ts';

/** A serialisation failure and a deadlock, with which PostgreSQL keeps transactions serializable. */
const ABORTS = ['40001', '40P01'];

/** PostgreSQL rejects the rest of a transaction with this code, because of an earlier error. */
const AFTER_ERROR = '25P02';

export class Excuses {
  readonly #options: SerialOptions;
  /** The keys of the failures in serial executions. */
  readonly #serial = new Set<string>();

  constructor(options: SerialOptions) {
    this.#options = options;
  }

  hasResult(result: unknown): boolean {
    return this.#options.excusedResults.some((excused) =>
      areEqualJson(canonicalJson(dataOrName(excused)), canonicalJson(result)),
    );
  }

  noteSerial(execution: Execution): void {
    for (const { key } of databaseFailures(execution)) this.#serial.add(key);
  }

  /** Describes a task that an error of the database has ended without an excuse, if there is one. */
  describeUnexcused(execution: Execution): string | undefined {
    const excused = [...ABORTS, ...this.#options.excusedErrors];
    const failure = databaseFailures(execution).find(
      ({ key, codes }) => !this.#serial.has(key) && !codes.some((code) => excused.includes(code)),
    );
    return (
      failure &&
      `${failure.name} fails with ${failure.text}, as in no serial order. Handle the error, or if callers expect it, write serializable({ excusedErrors: ['${failure.codes[0]}'] })`
    );
  }
}

/**
 * The tasks that have thrown an error of a server. Each driver and ORM wraps it differently, so the server's response says which error it
 * is. The application has replaced it with its own if it has created an error that has the server's code at most in its `cause`.
 */
function databaseFailures({ tasks, serverSteps }: Execution) {
  const responses = serverSteps.errors.filter(({ code }) => code !== AFTER_ERROR);
  return tasks.flatMap((task) =>
    [...task.failures].flatMap(([call, { error }]) => {
      const name = nameOf({ task, call });
      const { cause, ...fields } = Object(error);
      // A pool may send a queued statement in the context of another task.
      const response =
        responses.findLast(({ actor }) => actor === name) ??
        responses.findLast(({ code }) => contains({ cause, ...fields }, code));
      if (!response || !(contains(fields, response.code) || isFromPackage(error))) return [];
      // The message names the constraint, but may also quote generated values.
      const key = `${name} ${response.code} ${response.text.replace(/\S*\d\S*/g, '')}`;
      return { name, key, text: response.text, codes: [response.code, fields.code] };
    }),
  );
}

/** The stack alone is not enough, because a client may be generated among the user's files. Prisma has the code four levels deep. */
const contains = (value: unknown, code: string, depth = 4): boolean =>
  value === code ||
  (depth > 0 &&
    isObject(value) &&
    Object.values(value).some((item) => contains(item, code, depth - 1)));

function isFromPackage(error: unknown): boolean {
  const innermost = /^\s+at .*/m.exec(Object(error).stack)?.[0];
  return innermost !== undefined && userFrames({ stack: innermost }).length === 0;
}
