/** Finds the parts of the state that a step of a state-machine model reads, by running its action again on proxies. */

import { ignoringErrors } from '../../../language/errors.ts';
import { toAlternatives } from '../../../language/model/effects.ts';
import type { ModelInstance, SystemInstance } from '../../../language/model/instance.ts';
import { areEqualJson, canonicalJson } from '../../../language/values/canonical.ts';
import { uniqueBy } from '../../../language/values/sort-by-key.ts';
import { checkDeadline } from '../../limits/deadline.ts';
import { transitionOf } from '../../semantics/state-machine.ts';
import type { Transition } from '../../semantics/transition.ts';
import type { ModelState } from '../../semantics/transition-system.ts';
import { transitionKey } from '../../semantics/transition-text.ts';
import { type ModelExecution, statesOf } from '../execution.ts';
import type { StatePath, TraceStep } from '../trace.ts';
import { actorName } from './actors.ts';
import { type Read, ReadRecorder } from './read-recorder.ts';

/** Longer traces show no reads, because relating them to the writes takes quadratic time. */
const MAX_STEPS = 1000;

/** The reads of each step; none in a protocol, or in async code, whose actions are Holds's own. */
export function inputsOfSteps(
  model: ModelInstance,
  execution: ModelExecution,
): readonly Pick<TraceStep, 'inputs' | 'outdatedBy'>[] {
  const { steps } = execution;
  if (model.kind !== 'system' || model.isAsync || steps.length > MAX_STEPS)
    return steps.map(() => ({}));
  const states = statesOf(execution);
  return steps.map(({ transition }, index) => {
    const reads = readsOf(model, transition, states[index]!).map((read) => ({
      part: partOf(read),
      change: nextChange(read, states, index + 1),
    }));
    const inputs = uniqueBy(
      reads.map(({ part }) => part),
      (part) => JSON.stringify(part),
    );
    const outdated = reads.filter(({ change }) => change > 0).sort((a, b) => a.change - b.change);
    const outdatedBy = inputs.map(
      (input) =>
        outdated.find(({ part }) => input.every((name, depth) => name === part[depth]))?.change ??
        0,
    );
    return { ...(inputs.length > 0 && { inputs }), ...(outdated.length > 0 && { outdatedBy }) };
  });
}

const partOf = ({ keys: [field, key] }: Read): StatePath =>
  key === undefined ? [String(field)] : [String(field), actorName(canonicalJson(key))];

/** The number of the first step after `step` that changes the result of a read; 0 if none does. */
function nextChange({ resultIn }: Read, states: readonly ModelState[], step: number): number {
  checkDeadline();
  const resultAfter = (number: number) => ignoringErrors(() => resultIn(states[number]!));
  const result = resultAfter(step);
  for (let number = step + 1; number < states.length; number++) {
    const later = resultAfter(number);
    if (later !== result && !areEqualJson(canonicalJson(later), canonicalJson(result)))
      return number;
  }
  return 0;
}

function readsOf(
  model: SystemInstance,
  transition: Transition,
  state: ModelState,
): readonly Read[] {
  if (transition.kind !== 'action') return [];
  const key = transitionKey(transition);
  const action = model.actions.find((one) => transitionKey(transitionOf(one)) === key);
  const recorder = new ReadRecorder();
  const act = () => {
    // The parameter type of an action is the state type of its own system.
    const [plain, input] = [state as never, recorder.trackState(state) as never];
    if (action?.each === undefined) return action?.act(input);
    const choice = action
      .choices?.(plain)
      .find(({ argument }) => areEqualJson(canonicalJson(argument), transition.choice));
    return choice && action.each.act(input, choice.argument);
  };
  // An action may throw because it is passed proxies. The reads up to that point still count.
  ignoringErrors(() => {
    for (const changes of toAlternatives(act())) recorder.noteCopies(Object(changes));
  });
  // A key may itself be a proxy, which records further reads when it is used again.
  return [...recorder.reads];
}
