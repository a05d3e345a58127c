import { callNamed } from '../../language/errors.ts';
import {
  a,
  aNumber,
  fields,
  isObject,
  listOf,
  optional,
  validateArguments,
} from '../../language/validators.ts';
import { guardBuiltIns } from '../../language/values/forbidden-calls.ts';
import { formatModelValue } from '../../language/values/format.ts';
import { clip, table } from '../../output/report/layout.ts';
import { count, counted } from '../../output/report/numbers.ts';
import { formatCompletedCall } from '../../search/linearizability/format-call.ts';
import { OK } from '../../search/linearizability/objects.ts';
import type { Call, SequentialObject } from '../../search/linearizability/sequential-object.ts';
import type { RecordedCall } from './called-object.ts';
import { anObject, type SomeObject } from './called-object.ts';
import { contradictionIn } from './contradiction-in.ts';
import { picture } from './contradiction-picture.ts';
import { answeredBy, withRealAnswers } from './real-answers.ts';

/** Options of `checkHistory`. */
export interface HistoryOptions {
  /** The most states of the search for an order of the calls, for each key. Default: 1,000,000, which take some seconds. */
  readonly limits?: { readonly states?: number | undefined };
}

/** The result of a check of recorded calls. */
export interface CheckedHistory {
  /** `holds` if there is an order of the calls in which the object, called one call at a time, gives the recorded answers. */
  readonly outcome: 'holds' | 'violated' | 'inconclusive';
  /** The result for people. */
  readonly text: string;
  /** A few calls whose answers contradict one another; empty unless the outcome is `violated`. */
  readonly contradiction: readonly RecordedCall[];
  /** The contradiction and the calls at the same time, as SVG. */
  readonly picture?: string;
}

/** More states do not fit into a set. */
const MOST_POSSIBLE = 2 ** 24 - 1;

const aCall = a(
  'a recorded operation, as in the history of a recorder',
  (value) => isObject(value) && isObject(value['call']) && typeof value['from'] === 'number',
);
const EXPECTED = {
  history: listOf(aCall),
  object: anObject,
  options: fields({ limits: optional(fields({ states: optional(aNumber) })) }),
};

/**
 * Checks whether recorded calls are linearizable: each appears to take effect at one moment between its beginning and its end.
 *
 * ```ts
 * const { outcome, text } = checkHistory(calls.history, register(0));
 * ```
 */
export function checkHistory<C extends Call, Answer, State>(
  history: readonly RecordedCall<C>[],
  object: SequentialObject<C, Answer, State>,
  options: HistoryOptions = {},
): CheckedHistory {
  validateArguments('checkHistory', EXPECTED, { history, object, options });
  const most = Math.min(options.limits?.states ?? 1_000_000, MOST_POSSIBLE);
  // The object is only called with calls of this history, and with states that it returned.
  const some = withRealAnswers(object as unknown as SomeObject);
  const endGuard = guardBuiltIns();
  try {
    return callNamed(
      () => `object "${object.name}"`,
      () =>
        checked(
          history.map((one) => answeredBy(some, one)),
          some,
          most,
        ),
    );
  } finally {
    endGuard();
  }
}

function checked(calls: readonly RecordedCall[], object: SomeObject, most: number): CheckedHistory {
  const answered = calls.filter(({ to }) => to !== undefined).length;
  if (answered === 0)
    return { outcome: 'inconclusive', text: 'no operation completed.', contradiction: [] };
  const contradiction = contradictionIn(calls, object, most);
  if (contradiction === undefined) {
    const text = `undecided after ${count(most)} states. Record fewer concurrent operations or fewer per key, or raise the state limit.`;
    return { outcome: 'inconclusive', text, contradiction: [] };
  }
  if (contradiction.length === 0) {
    const text = `linearizable, with ${counted(answered, 'completed operation')}.`;
    return { outcome: 'holds', text, contradiction };
  }
  const these =
    contradiction.length === 1 ? 'this response' : `these ${contradiction.length} responses`;
  const title = `not linearizable, because no ordering of the ${counted(calls.length, 'operation')} produces ${these}`;
  const rows = contradiction.map(({ from, to, client, call, answer }) => {
    const text = clip(formatCompletedCall(call, answer), 200);
    return [`${from}–${to}`, client, text];
  });
  const lines = table(rows).map((line) => `  ${line}`.trimEnd());
  return {
    outcome: 'violated',
    text: [`${title}:`, ...lines, ...otherTypes(contradiction, calls)].join('\n'),
    contradiction,
    picture: picture(title, contradiction, calls),
  };
}

/** Says if an answer is a number, say, where a call has the same as a text: many stores keep only texts. */
function otherTypes(
  contradiction: readonly RecordedCall[],
  calls: readonly RecordedCall[],
): readonly string[] {
  const given = calls.flatMap(({ call }) => Object.values(call));
  for (const { answer } of contradiction) {
    const other = given.find(
      (value) => typeof value !== typeof answer && String(value) === String(answer),
    );
    if (typeof answer !== 'object' && answer !== OK && other !== undefined)
      return [
        `  The response ${formatModelValue(answer)} is a ${typeof answer}, but an operation has the ${typeof other} ${formatModelValue(other)}. Convert the values that the store returns.`,
      ];
  }
  return [];
}
