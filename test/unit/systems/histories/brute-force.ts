import type {
  AnyObject,
  TimedCall,
} from '../../../../checker/language/linearizability/sequential-object.ts';

/**
 * Whether some order of the calls respects real time, includes the `required` ones, and gives the response of each call in it that has one.
 * It tries every order, and compares responses by `===`.
 */
export function hasOrder(
  calls: readonly TimedCall[],
  required: readonly TimedCall[],
  object: AnyObject,
  state: unknown = object.initial,
): boolean {
  if (!calls.some((call) => required.includes(call))) return true;
  return calls.some((next) => {
    const isEarlier = ({ to }: TimedCall) => to !== undefined && to < next.from;
    if (calls.some((call) => isEarlier(call) && required.includes(call))) return false;
    const effect = object.apply(state, next.call, next.client);
    if (effect === undefined || ('answer' in next && effect[1] !== next.answer)) return false;
    const rest = calls.filter((call) => call !== next && !isEarlier(call));
    return hasOrder(rest, required, object, effect[0]);
  });
}
