/**
 * Warns about a task that mutates an object which a fake has returned. Holds copies results, so the fake would miss a change that it sees
 * in an ordinary test.
 */

import type { Finding } from '../../../language/findings/finding.ts';
import { canonicalKey } from '../../../language/values/canonical-key.ts';
import { keepsAlive } from '../../runtime/virtual-timers.ts';
import { dataOf } from '../../tasks/values/snapshot.ts';
import type { EventLog, ProcessSnapshot } from './event-log.ts';
import { type Connect, type ProcessProgram, replayProcess } from './process-replay.ts';

/** The number of complete logs of each process that are examined. */
const MAX_EXAMINED = 32;

/** A copy of a fake's own object, as a task has received it. */
interface ResultCopy {
  readonly fake: string;
  readonly method: string;
  readonly hasChanged: () => boolean;
}

/** Finds the tasks that change a result as if it were the fake's own object, which it would be without Holds. */
export class ChangedResults {
  readonly #counts = new Map<ProcessProgram, number>();
  readonly #findings = new Map<string, Finding>();

  /** Replays a log once more if the process has finished its work. */
  examine(program: ProcessProgram, log: EventLog, snapshot: ProcessSnapshot): void {
    const { requests, calls, timers, failures } = snapshot;
    const count = this.#counts.get(program) ?? 0;
    const isFinished = requests.size + calls.length + failures.size === 0 && !keepsAlive(timers);
    if (!isFinished || count >= MAX_EXAMINED) return;
    this.#counts.set(program, count + 1);
    const copies = new Set<ResultCopy>();
    replayProcess({ ...program, connect: watchResults(program.connect, copies) }, log);
    for (const { fake, method, hasChanged } of copies)
      if (hasChanged())
        this.#findings.set(`${fake}.${method}`, changedInPlace(`${fake}.${method}`));
  }

  findings(): readonly Finding[] {
    return [...this.#findings.values()];
  }
}

/** Collects the results that the fakes also hold. A call of a fake is assumed to save the changes to its earlier results. */
const watchResults =
  (connect: Connect, copies: Set<ResultCopy>): Connect =>
  (callFake) => {
    const connection = connect((fake, method, args) => {
      for (const result of copies)
        if (result.fake === fake && result.hasChanged()) copies.delete(result);
      const response = callFake(fake, method, args);
      const note = (value: unknown) => {
        const first = keyOf(value);
        copies.add({ fake, method, hasChanged: () => keyOf(value) !== first });
      };
      if (connection.sharesResult(fake, method)) response.then(note, () => {});
      return response;
    });
    return connection;
  };

const keyOf = (value: unknown): string => canonicalKey(dataOf(value, 'a result'));

const changedInPlace = (method: string): Finding => ({
  code: 'result-changed-in-place',
  subject: method,
  seen: `${method} returns an object that the fake also stores, and a task changes that object without saving it.`,
  why: 'Holds copies results, as a network would, so neither the fake nor other tasks see the change.',
  remedy:
    'Save the change with a method of the fake. If it is meant to be local, let the fake return a copy.',
});
