/** Finds the parts of the state that a step of a state-machine model reads, by running its action again on proxies. */

import { List, Map, Record } from 'immutable';
import { ignoringErrors } from '../../language/errors.ts';
import type { ModelInstance, SystemInstance } from '../../language/model/instance.ts';
import { areEqualJson, canonicalJson } from '../../language/values/canonical.ts';
import { isPlain } from '../../language/values/canonical-key.ts';
import { uniqueBy } from '../../language/values/sort-by-key.ts';
import { transitionOf } from '../semantics/state-machine.ts';
import type { Transition } from '../semantics/transition.ts';
import type { ModelState } from '../semantics/transition-system.ts';
import { transitionKey } from '../semantics/transition-text.ts';
import { nameOf } from './actors.ts';
import type { ModelExecution } from './execution.ts';
import type { StatePath } from './trace.ts';

/** Longer traces show no reads, because relating them to the writes takes quadratic time. */
const MAX_STEPS = 1000;

/** The parts that each step reads; none in a protocol, or in async code, whose actions are Holds's own. */
export function inputsOfSteps(
  model: ModelInstance,
  { start, steps }: ModelExecution,
): readonly (readonly StatePath[])[] {
  if (model.kind !== 'system' || model.isAsync || steps.length > MAX_STEPS)
    return steps.map(() => []);
  return steps.map(({ transition }, index) =>
    inputsOf(model, transition, steps[index - 1]?.target ?? start),
  );
}

function inputsOf(
  model: SystemInstance,
  transition: Transition,
  state: ModelState,
): readonly StatePath[] {
  if (transition.kind !== 'action') return [];
  const key = transitionKey(transition);
  const action = model.actions.find((one) => transitionKey(transitionOf(one)) === key);
  const parts: StatePath[] = [];
  const tracked = new Proxy(
    { ...state },
    trapsOfFields((field, value) => {
      const note = (entry?: unknown) =>
        void parts.push(entry === undefined ? [field] : [field, nameOf(canonicalJson(entry))]);
      return trackEntries(value, note);
    }),
  );
  // An action may throw because it is passed proxies. The reads up to that point still count.
  ignoringErrors(() => {
    // The parameter type of an action is the state type of its own system.
    const [plain, input] = [state as never, tracked as never];
    if (action?.each === undefined) return action?.act(input);
    const choice = action
      .choices?.(plain)
      .find(({ argument }) => areEqualJson(canonicalJson(argument), transition.choice));
    return choice && action.each.act(input, choice.argument);
  });
  return uniqueBy(parts, (part) => JSON.stringify(part));
}

/**
 * Traps that pass each field that is read through `read`. A spread is no read of the single fields, since it mostly carries them over.
 * @param onList is called when the fields are listed, as a spread does
 */
function trapsOfFields(
  read: (field: string, value: unknown) => unknown,
  onList?: () => void,
): ProxyHandler<object> {
  let copied = new Set<string | symbol>();
  return {
    ownKeys(target) {
      onList?.();
      copied = new Set(Reflect.ownKeys(target));
      return [...copied];
    },
    get(target, name) {
      const value: unknown = Reflect.get(target, name);
      const isRead =
        typeof name === 'string' && Object.hasOwn(target, name) && !copied.delete(name);
      return isRead ? read(name, value) : value;
    },
  };
}

/** Wraps the value of a field, so that `note` is called with the key of each entry that is read, or without one if all may be. */
function trackEntries(value: unknown, note: (key?: unknown) => void): unknown {
  const read = (key: string, entry: unknown) => {
    note(key === 'length' && Array.isArray(value) ? undefined : key);
    return entry;
  };
  if (isPlain(value) || Array.isArray(value)) return new Proxy(value, trapsOfFields(read, note));
  if (!Map.isMap(value) && !List.isList(value) && !Record.isRecord(value)) {
    note();
    return value;
  }
  return new Proxy(value, {
    get(target, name) {
      const member: unknown = Reflect.get(target, name);
      if (typeof member !== 'function' || name === 'constructor') {
        note(Record.isRecord(target) && target.has(String(name)) ? name : undefined);
        return member;
      }
      return (...args: readonly unknown[]) => {
        const isFromEnd = List.isList(target) && Number(args[0]) < 0;
        if (name !== 'set')
          note((name === 'get' || name === 'has') && !isFromEnd ? args[0] : undefined);
        return Reflect.apply(member, target, args);
      };
    },
  });
}
