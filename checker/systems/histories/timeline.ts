import type { ThreadOperation } from '../../search/linearizability/linearization-search.ts';
import type { MemoisedObject } from '../../search/linearizability/memoised-object.ts';
import type { TimedCall } from '../../search/linearizability/sequential-object.ts';

/** The end of a call; infinite if it has none, or there is no call. */
export const endOf = (call: Pick<TimedCall, 'to'> | undefined): number =>
  call?.to ?? Number.POSITIVE_INFINITY;

/**
 * Calls in as few lines as possible, so that those of a line follow one another. Clients do not matter: one whose call was not answered may
 * go on with the next.
 * @param calls in the order in which they begin
 */
export function linesOf(calls: readonly TimedCall[]): readonly (readonly TimedCall[])[] {
  const lines: TimedCall[][] = [];
  for (const call of calls) {
    const free = lines.find((line) => endOf(line.at(-1)) < call.from);
    if (free === undefined) lines.push([call]);
    else free.push(call);
  }
  return lines;
}

/**
 * Threads for a search: one for each line, and then those of the other calls, which may have any answer.
 * @param repeats whether the others may take effect several times
 */
export function threadsOf(
  lines: readonly (readonly TimedCall[])[],
  others: readonly TimedCall[],
  object: MemoisedObject,
  repeats: boolean,
): readonly (readonly ThreadOperation[])[] {
  const afterOf = ({ from }: TimedCall) =>
    lines.map((line) => countWhile(line, ({ to = 0 }) => to < from));
  const threads = lines.map((line) =>
    line.map((call): ThreadOperation => {
      const answer = object.answers.idOf(call.answer);
      return { operation: object.operationOf(call), answer, after: afterOf(call) };
    }),
  );
  const rest = new Map<unknown, ThreadOperation[]>();
  for (const call of others) {
    const { to } = call;
    const operation = object.operationOf(call);
    const step = { operation, answer: undefined, after: afterOf(call), repeats };
    if (to === undefined) {
      // Of equal calls that may take effect at any later time, the one that began first may come first.
      const equal = rest.get(operation);
      if (equal === undefined) rest.set(operation, [step]);
      else equal.push(step);
    } else {
      const until = lines.map((line) => countWhile(line, ({ from }) => from <= to));
      rest.set(call, [{ ...step, until }]);
    }
  }
  return [...threads, ...rest.values()];
}

/** The number of calls at the beginning of a line for which something is true. It is false for all later ones. */
function countWhile(line: readonly TimedCall[], isTrue: (call: TimedCall) => boolean): number {
  let [least, most] = [0, line.length];
  while (least < most) {
    const middle = (least + most) >>> 1;
    if (isTrue(line[middle]!)) least = middle + 1;
    else most = middle;
  }
  return least;
}
