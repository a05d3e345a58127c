/**
 * For `calls()`, undefined means that there is no response, and a pending call is always linearizable. So a real response of undefined, as
 * from `map.get(key)`, is never checked. This file finds the steps in which `answered` returns an undefined from the client's state.
 */

import { isCollection } from 'immutable';
import { mapValues } from '../../../language/collections.ts';
import { ignoringErrors } from '../../../language/errors.ts';
import type { Finding } from '../../../language/findings/finding.ts';
import { noteFirstSighting } from '../../../language/first-sightings.ts';
import type { HistoryVariable } from '../../../language/model/instance.ts';
import type { ProcessStep } from '../../../language/property/property.ts';
import type { Configuration } from '../../../language/spec/configuration.ts';
import { canonicalKey, isPlain } from '../../../language/values/canonical-key.ts';
import { formatModelValue } from '../../../language/values/format.ts';
import { ProcessId } from '../../../language/values/process-id.ts';
import { isRising } from '../../../language/values/rising.ts';
import { toStateValue } from '../../../language/values/state-value.ts';
import { asWrapperOf } from '../../../language/values/wrappers.ts';
import { checkDeadline } from '../../limits/deadline.ts';
import type { FinishedSearch, SearchObserver } from '../detector.ts';
import { childValuesOf, withOneLeafReplaced } from './leaves.ts';

const UNDEFINED_KEY = canonicalKey(undefined);

/** Takes the place of an undefined, to show whether `answered` returns that part of the state. */
const MARKER = '~ response';

/** Returns undefined unless the model records calls. */
export const watchResponses = ({
  model: { history },
}: Configuration): SearchObserver | undefined =>
  history?.isBuiltIn ? new UndefinedResponses(history) : undefined;

class UndefinedResponses implements SearchObserver {
  readonly #history: HistoryVariable;
  /** The steps that neither complete nor invoke a call, and lead to a state that contains undefined. */
  readonly #steps = new Map<string, ProcessStep>();
  /** The states that contain undefined, and that a client leaves other than by a crash. */
  readonly #left = new Map<string, unknown>();

  constructor(history: HistoryVariable) {
    this.#history = history;
  }

  /** Observes the steps of the clients. */
  instrument({ model, ...rest }: Configuration): Configuration {
    const observers = mapValues(
      this.#history.observers,
      (observe, role) =>
        observe &&
        asWrapperOf(observe, (before, after, self, kind) => {
          const event = observe(before, after, self, kind);
          if (kind !== 'crash') this.#record({ role, before, after, self, kind }, event);
          return event;
        }),
    );
    return { ...rest, model: { ...model, history: { ...this.#history, observers } } };
  }

  #record(step: ProcessStep, event: unknown): void {
    const [before, after] = [canonicalKey(step.before), canonicalKey(step.after)];
    if (before.includes(UNDEFINED_KEY) && !this.#left.has(before)) {
      noteFirstSighting();
      this.#left.set(before, step.before);
    }
    if (event === undefined && after.includes(UNDEFINED_KEY))
      this.#steps.set(`${step.self} ${step.kind} ${before} ${after}`, step);
  }

  /**
   * A client may also keep undefined in a field while it waits, which gets only a note. A warning needs evidence that it has finished: a
   * message caused the step, `answered` singles that step out, and the client never takes another.
   * A resumed search cannot tell, because it has not seen all steps.
   */
  conclude({ restored }: FinishedSearch): readonly Finding[] {
    const suspects = [...this.#steps.values()].filter((step) => this.#returnsUndefinedField(step));
    if (suspects[0] === undefined) return [];
    const left = new Set(Array.from(this.#left.values(), keyWithoutIds));
    const isSingledOut = (step: ProcessStep) =>
      [step.before, step.after].some((local) => !this.#respondsIn(local, step));
    const finished = suspects.find(
      (step) =>
        step.kind === 'deliver' && !left.has(keyWithoutIds(step.after)) && isSingledOut(step),
    );
    return [!restored && finished ? callLeftPending(finished) : undefinedResponse(suspects[0])];
  }

  /** Whether `answered` would look for a response even if the client stayed in this state. */
  #respondsIn(local: unknown, step: ProcessStep): boolean {
    const stay = { ...step, before: local, after: local };
    return this.#responseOf(stay) !== undefined || this.#returnsUndefinedField(stay);
  }

  #returnsUndefinedField(step: ProcessStep): boolean {
    checkDeadline();
    const marked = withOneLeafReplaced(step.after, (leaf) => (leaf === undefined ? [MARKER] : []));
    return [...marked].some((after) => this.#responseOf({ ...step, after }) === MARKER);
  }

  /** The user's functions may throw, because the step need not be a real one. */
  #responseOf({ role, before, after, self, kind }: ProcessStep): unknown {
    const observe = this.#history.observers[role];
    return ignoringErrors(() => Object(observe?.(before, toStateValue(after), self, kind)).answer);
  }
}

/** After a reduction, the search continues from a state with other ids and rising numbers, which may also reorder its maps. */
function keyWithoutIds(value: unknown): string {
  if (value instanceof ProcessId || isRising(value)) return 'id';
  if (isPlain(value)) return canonicalKey(mapValues(value, keyWithoutIds));
  const children = childValuesOf(value).map(keyWithoutIds);
  return children.length === 0
    ? canonicalKey(value)
    : `[${isCollection(value) ? children.sort() : children}]`;
}

const ADVICE = {
  why: 'A pending call fits any history, so a wrong response goes unnoticed.',
  remedy: 'Respond with null for a missing value, as in data.get(key) ?? null.',
};

const callLeftPending = ({ role, self, after }: ProcessStep): Finding => ({
  code: 'call-left-pending',
  subject: role,
  seen: `${self} finishes in the state ${formatModelValue(after)}, but its call still counts as pending, because the response is undefined.`,
  ...ADVICE,
});

const undefinedResponse = ({ role }: ProcessStep): Finding => ({
  code: 'undefined-response',
  subject: role,
  seen: `The function answered of role ${role} returned a field that was undefined, so no response was checked in that step. If it was a response, use null instead.`,
  ...ADVICE,
});
