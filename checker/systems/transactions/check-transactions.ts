/**
 * `checkTransactions`: checks a recorded list-append history against an isolation level, as Elle does, and formats the anomaly that it
 * finds.
 */

import { a, isObject, listOf, validateArguments } from '../../language/validators.ts';
import { escapeInvisible } from '../../language/values/escape.ts';
import { clip } from '../../output/text/layout.ts';
import { pluralise } from '../../output/text/numbers.ts';
import { anInterval } from '../histories/recorded-call.ts';
import { countConcurrency, describeConcurrency } from './concurrency.ts';
import { ANOMALIES, type Anomaly, LEVELS, type Level } from './levels.ts';
import { strongestLevel } from './strongest-level.ts';
import { isAborted, type RecordedTransaction } from './transaction.ts';

/** The result of a check of recorded transactions. */
export interface CheckedTransactions {
  /** `holds` if the history is valid under the isolation level. */
  readonly outcome: 'holds' | 'violated' | 'inconclusive';
  /** The strongest level that the history satisfies; undefined if there is none. */
  readonly strongest: Level | undefined;
  /** The human-readable report. */
  readonly text: string;
  /** The name of the anomaly, such as 'write skew'; undefined unless the outcome is `violated`. */
  readonly anomaly: Anomaly['name'] | undefined;
  /** The transactions that exhibit the anomaly; empty unless the outcome is `violated`. */
  readonly contradiction: readonly RecordedTransaction[];
}

export const aLevel = a(`one of '${LEVELS.join("', '")}'`, (value) =>
  LEVELS.some((level) => level === value),
);

const aTransaction = a(
  'a recorded transaction, as returned by transactions',
  (value) =>
    isObject(value) && Array.isArray(value['operations']) && typeof value['from'] === 'number',
);
const EXPECTED = {
  history: listOf((value, path) => aTransaction(value, path) ?? anInterval(value, path)),
  level: aLevel,
};

/**
 * Checks whether recorded transactions satisfy an isolation level, and returns the result as data.
 *
 * ```ts
 * const { outcome, text } = checkTransactions(await transactions(run), 'snapshot isolation');
 * ```
 *
 * @param history the result of `transactions`
 * @param level the isolation level, by default `'serializable'`
 */
export function checkTransactions(
  history: readonly RecordedTransaction[],
  level: Level = 'serializable',
): CheckedTransactions {
  validateArguments('checkTransactions', EXPECTED, { history, level });
  const noAnomaly = { anomaly: undefined, contradiction: [] };
  if (
    !history.some(({ answers: responses }) => responses?.some((response) => response !== undefined))
  ) {
    const text = 'no read completed.';
    return { outcome: 'inconclusive', strongest: undefined, text, ...noAnomaly };
  }
  const { strongest, anomaly } = strongestLevel(history);
  const total = pluralise(history.length, 'transaction');
  const requirement = level.endsWith('serializable') ? level : `valid under ${level}`;
  const summary = strongest
    ? `The strongest level that the history satisfies is ${strongest}.`
    : 'The history satisfies no isolation level.';
  if (anomaly === undefined || rankOf(level) <= rankOf(strongest)) {
    const text = `${total}, ${requirement}. ${summary}\n  ${describeConcurrency(countConcurrency(history))}`;
    return { outcome: 'holds', strongest, text, ...noAnomaly };
  }
  if (rankOf(level) < rankOf(ANOMALIES[anomaly.name].forbiddenBy)) {
    const text = `${total}, undecided whether ${requirement}, because the last appends were never read. Read every list at the end of the test.`;
    return { outcome: 'inconclusive', strongest, text, ...noAnomaly };
  }
  const lines = [`${total}, not ${requirement}. ${summary}`, ...formatAnomaly(history, anomaly)];
  return {
    outcome: 'violated',
    strongest,
    text: lines.join('\n  '),
    anomaly: anomaly.name,
    contradiction: anomaly.transactions.map((index) => history[index]!),
  };
}

const rankOf = (level: Level | undefined): number => (level ? LEVELS.indexOf(level) : -1);

function formatAnomaly(
  history: readonly RecordedTransaction[],
  { name, transactions, explanation }: Anomaly,
): readonly string[] {
  const { alias, hint } = ANOMALIES[name];
  const title = `${name.charAt(0).toUpperCase()}${name.slice(1)}${alias ? ` (${alias})` : ''}:`;
  const rows = transactions.map(
    (position, index) => `T${index + 1}  ${clip(formatTransaction(history[position]!), 200)}`,
  );
  return [title, ...rows, ...explanation.map(escapeInvisible), hint];
}

function formatTransaction(transaction: RecordedTransaction): string {
  const { client, operations, answers: responses, to } = transaction;
  const steps = operations.map(({ key, value }, index) => {
    if (value !== undefined) return `append ${value} to ${key}`;
    return responses?.[index] ? `read ${key}: ${formatList(responses[index])}` : `read ${key}`;
  });
  const end = isAborted(transaction) ? ' (aborted)' : to === undefined ? ' (no response)' : '';
  return escapeInvisible(`${client}${end}: ${steps.join(', ')}`);
}

/** Formats a list, or only its end if it is long. */
const formatList = (list: readonly number[]): string =>
  `[${list.length > 5 ? '… ' : ''}${list.slice(-5).join(' ')}]`;
