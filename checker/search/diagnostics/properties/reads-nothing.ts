import type { Predicate, Verdict } from '../../../language/property/property.ts';
import type { StateView } from '../../semantics/state-view.ts';
import { hasNoParameters } from '../parameters.ts';

/** Whether a predicate reads nothing of the state. A pure predicate then has the same result in every state, so it holds vacuously. */
export function readsNothing(predicate: Predicate, { view, world }: StateView): boolean {
  switch (predicate.over) {
    case 'state': {
      const { holds, checksItself } = predicate;
      return !checksItself && isBlind((noted) => holds(noted(view), noted(world)));
    }
    case 'states':
      return isBlind((noted) =>
        predicate.holds(noted(view), noted(view), noted(world), noted(world)),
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
function isBlind(run: (noted: (value: unknown) => unknown) => Verdict): boolean {
  let isRead = false;
  const note =
    <Given extends readonly unknown[], Answer>(answer: (...given: Given) => Answer) =>
    (...given: Given): Answer => {
      isRead = true;
      return answer(...given);
    };
  const { get, has, ownKeys } = Reflect;
  const traps = { get: note(get), has: note(has), ownKeys: note(ownKeys) };
  try {
    run((value) => (typeof value === 'object' && value !== null ? new Proxy(value, traps) : value));
  } catch {
    return false;
  }
  return !isRead;
}
