/** Reads a Jepsen list-append history from a file and checks it, for `holds history`. */

import { UsageError } from '../../language/errors.ts';
import { validateArguments } from '../../language/validators.ts';
import { manualPage } from '../../output/report/command-line.ts';
import { pairEntries, withLogicalTimes } from '../histories/paired-entries.ts';
import { type HistoryEntry, locateErrors, parseEntries } from '../histories/parse-entries.ts';
import { checkInBothOrders } from '../histories/time-order.ts';
import { validateCompletedKey } from '../histories/validate-keys.ts';
import { aLevel, type CheckedTransactions, checkTransactions } from './check-transactions.ts';
import { LEVELS, type Level } from './levels.ts';
import type { Answer, Operation, RecordedTransaction } from './transaction.ts';

/** The level that a module exports for `holds history`, as in `export const isolation = 'serializable';`. Undefined if it exports none. */
export function exportedIsolationLevel(path: string, exported: object = {}): Level | undefined {
  const { isolation }: { readonly isolation?: unknown } = exported;
  if (isolation === undefined) return undefined;
  validateArguments(path, { isolation: aLevel }, { isolation });
  return LEVELS.find((level) => level === isolation);
}

/**
 * Checks whether the transactions in a file satisfy an isolation level.
 * @throws UsageError with the position and text of an unreadable entry
 */
export function checkTransactionFile(
  file: string,
  lines: readonly string[],
  level: Level,
): CheckedTransactions {
  const entries = withLogicalTimes(parseEntries(file, lines).entries);
  const withLocation = locateErrors(file, lines);
  const pairs = pairEntries(entries, withLocation);
  const history = pairs.map(({ invocation, completion }): RecordedTransaction => {
    const { process, line, logicalTime: from } = invocation;
    const client = typeof process === 'number' ? `process ${process}` : process;
    const operations = withLocation(line, () => microOperations(invocation).map(parseOperation));
    // A call of type info may have taken effect at any time after it began, or not at all.
    if (completion === undefined || completion.type === 'info') return { client, operations, from };
    const { type, logicalTime: to } = completion;
    if (type === 'fail') return { client, operations, from, to };
    const responses = withLocation(completion.line, () =>
      microOperations(completion).map((step, index) => {
        const key = operations[index]?.key;
        if (key !== undefined)
          validateCompletedKey(step[1] == null ? key : String(step[1]), key, line);
        return parseResponse(step);
      }),
    );
    return { client, operations, from, to, answers: responses };
  });
  if (history.length === 0)
    throw new UsageError(
      `${file} contains no transactions. Expected lines such as {"process": 1, "type": "invoke", "f": "txn", "value": [["append", "x", 1], ["r", "y", null]]}. See ${manualPage('real-code/transaction-isolation-testing')}.`,
    );
  return checkInBothOrders(file, entries, history, (all) => checkTransactions(all, level));
}

/** `["append", key, value]`, or `["r", key, list]`. */
type MicroOperation = readonly unknown[];

function microOperations({ value }: HistoryEntry): readonly MicroOperation[] {
  if (Array.isArray(value) && value.every((step) => Array.isArray(step))) return value;
  throw new Error(
    'its value must be a list of operations such as [["append", "x", 1], ["r", "y", null]]',
  );
}

function parseOperation([f, name, value]: MicroOperation): Operation {
  const key = String(name);
  if (f === 'r') return { kind: 'read', key };
  if (f === 'append' && typeof value === 'number') return { kind: 'append', key, value };
  throw new Error(
    f === 'w'
      ? 'it contains a write (w), but only reads and appends are supported'
      : `${f} is neither a read (r) nor an append of a number`,
  );
}

function parseResponse([f, , value]: MicroOperation): Answer {
  if (f !== 'r') return undefined;
  const list = value ?? [];
  if (Array.isArray(list) && list.every((element) => typeof element === 'number')) return list;
  throw new Error('a read must return a list of numbers');
}
