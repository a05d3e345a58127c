/** The built-in properties of re-executed code: no task fails unexpectedly, hangs, or leaves a transaction open. */

import type { Finding } from '../../../language/findings/finding.ts';
import { runAs } from '../../runtime/live-context.ts';
import {
  describeFailure,
  type FailureKind,
  isViolation,
  noTaskSucceeds,
  violationText,
} from '../../tasks/failures.ts';
import {
  type PropertyTest,
  type Reaction,
  reactionTo,
  stronger,
} from '../../tasks/property-reactions.ts';
import { callName, pathOf } from '../../tasks/status.ts';
import { shortenStatement } from '../../tasks/step-text.ts';
import { TaskOutcomes } from '../../tasks/task-outcomes.ts';
import { nameOf, type TaskActor } from '../enabled-step.ts';
import type { Execution } from '../execution.ts';
import type { Task } from '../task.ts';

/**
 * Records how tasks end in the executions of one search, and checks the built-in properties. The spec's properties may ignore, notice or
 * expect a failure (their `Reaction`); only an ignored one can be a violation.
 */
export class BuiltInChecks {
  readonly #tests: readonly PropertyTest[];
  readonly #outcomes = new TaskOutcomes();

  constructor(tests: readonly PropertyTest[]) {
    this.#tests = tests;
  }

  /**
   * Notes the tasks of an execution that has ended, and returns the reason if one of them has failed in a way that no property expects.
   * @param reads the fields of statuses that `atEnd` has read, such as `ann.error`
   */
  note({ tasks, fakes }: Execution, state: object, reads: ReadonlySet<string>): string | undefined {
    const violations = tasks.flatMap((task) => {
      const { original } = task.definition;
      for (const [call, { result }] of task.succeeded)
        this.#outcomes.noteResult(callName(original, call), result);
      return [...task.failures].flatMap(([call, failure]) => {
        const { kind } = failure;
        const name = callName(original, call);
        const reaction = runAs(fakes.runtime, () =>
          this.#reactionTo({ task, call }, kind, state, reads),
        );
        this.#outcomes.noteFailure(name, kind, reaction, () => describeFailure(name, failure));
        const isIgnored = this.#outcomes.violates(name, kind);
        return isIgnored ? describeFailure(nameOf({ task, call }), failure) : [];
      });
    });
    return violations[0] && violationText(violations[0]);
  }

  /** An `atEnd` cannot be evaluated again for another status, so only what it has read counts. */
  #reactionTo(
    actor: TaskActor,
    kind: FailureKind,
    state: object,
    reads: ReadonlySet<string>,
  ): Reaction {
    const path = pathOf(actor.task.name, actor.call);
    const [statuses, fields] = isViolation(kind)
      ? [['running', 'done'], ['error']]
      : [['running'], ['error', 'at']];
    const isRead = fields.some((field) => reads.has(`${nameOf(actor)}.${field}`));
    return stronger(reactionTo(this.#tests, state, path, statuses), isRead ? 'notices' : 'ignores');
  }

  /** The findings after a complete search. @param witnesses whether each witness was reached */
  findings(witnesses: readonly boolean[] = []): readonly Finding[] {
    const outcomes = this.#outcomes;
    const failures = outcomes.failures.filter(({ kind }) => kind !== 'fault');
    return outcomes.hasTested || failures.length === 0
      ? [...outcomes.errorFindings(), ...outcomes.constantResults(witnesses)]
      : [noTaskSucceeds(failures.map(({ diagnosis }) => diagnosis))];
  }
}

/** Describes the tasks that still wait at the end of an execution, if there are any. */
export function describeHang(execution: Execution): string | undefined {
  const waits = execution.tasks
    .filter(({ isDown }) => !isDown)
    .flatMap((task) =>
      task.unfinishedCalls.map(
        (call) =>
          `${nameOf({ task, call })} waits forever for ${describeWait(execution, task, call)}`,
      ),
    );
  return waits.length === 0 ? undefined : waits.join('; ');
}

function describeWait({ servers, fakes }: Execution, task: Task, call: string): string {
  const blocked = servers.connections.find(({ pending }) => pending?.request.task === task);
  if (blocked?.pending !== undefined) return shortenStatement(blocked.pending.request.text);
  const fakeCall = [...fakes.calls].find(
    (pending) => pending.task === task && pending.call === call,
  );
  if (fakeCall !== undefined) return `${fakeCall.text()}, whose promise the fake never settles`;
  return servers.connections.length === 0
    ? 'a promise that never settles'
    : 'a promise that never settles, such as a connection from an exhausted pool';
}

/** Describes the task that has left a transaction open at the end of an execution, if there is one. */
export function describeOpenTransaction({ servers, environment }: Execution): string | undefined {
  const open = servers.connections.find(
    ({ isInTransaction, lastTask }) =>
      isInTransaction && lastTask?.environment === environment && !lastTask.isDown,
  );
  return open && `${open.lastTask?.name} has ended without COMMIT or ROLLBACK on ${open.server}`;
}
