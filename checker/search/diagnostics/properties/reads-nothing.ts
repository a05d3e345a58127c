import type { Predicate, Verdict } from '../../../language/property/property.ts';
import type { StateView } from '../../semantics/state-view.ts';
import { hasNoParameters } from '../has-no-parameters.ts';

/**
 * Whether a predicate reads nothing of the state. A pure predicate then has the same result in every state, so it holds vacuously. Built-in
 * predicates are exempt.
 */
export function readsNothing(predicate: Predicate, { view, world }: StateView): boolean {
  switch (predicate.type) {
    case 'state': {
      const { holds, isBuiltIn } = predicate;
      return !isBuiltIn && ignoresInputs((track) => holds(track(view), track(world)));
    }
    case 'transition':
      return ignoresInputs((track) =>
        predicate.holds(track(view), track(view), track(world), track(world)),
      );
    case 'each':
    case 'pair':
    case 'step':
      return hasNoParameters(predicate.holds);
    default:
      return false;
  }
}

/** Whether a function reads nothing of the objects that it passes through `track`. */
function ignoresInputs(evaluate: (track: (value: unknown) => unknown) => Verdict): boolean {
  let isRead = false;
  const recordRead =
    <Args extends readonly unknown[], Result>(trap: (...args: Args) => Result) =>
    (...args: Args): Result => {
      isRead = true;
      return trap(...args);
    };
  const { get, has, ownKeys } = Reflect;
  const traps = { get: recordRead(get), has: recordRead(has), ownKeys: recordRead(ownKeys) };
  try {
    evaluate((value) =>
      typeof value === 'object' && value !== null ? new Proxy(value, traps) : value,
    );
  } catch {
    return false;
  }
  return !isRead;
}
