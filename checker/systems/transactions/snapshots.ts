import { cycleIn } from './cycles.ts';
import type { Anomaly } from './levels.ts';
import type { Append } from './lists.ts';
import { orderGraph } from './order-graph.ts';
import type { Before, OrderedList } from './orders.ts';
import { proofOf } from './proof.ts';
import type { RecordedTransaction } from './transaction.ts';

/** The limit on the orders of unread appends that are tried. */
const MOST_TRIED = 1000;

/**
 * Checks a list-append history for snapshot isolation, and returns the anomaly that rules it out, if any.
 *
 * Two transactions that append to the same list must not overlap, whichever was first. Where no read shows the order of their appends, a
 * likely order is tried, and if that leads to a cycle, both are.
 */
export function snapshotConflict(
  history: readonly RecordedTransaction[],
  lists: readonly OrderedList[],
): Anomaly | 'undecided' | undefined {
  const unread = lists.map((list) => list.unread.filter(({ earlier }) => earlier === undefined));
  const cycle = (assumed: readonly Before[]) =>
    cycleIn(orderGraph(history, lists, 'snapshots', assumed));
  let tried = 0;
  /** The dependencies that contradict the assumed ones; none if these are consistent with the history. */
  const contradicting = (assumed: readonly Before[]): readonly Before[] => {
    const found = cycle(assumed);
    if (found !== undefined || ++tried > MOST_TRIED) return found ?? [];
    const likely = unread.flatMap((appends) => likelyOrders(appends, assumed));
    const next =
      likely.length > 0 &&
      cycle(likely)?.find((one) => isAmong(likely, one) && !isAmong(assumed, one));
    if (!next) return [];
    const other = unread.flat().find(({ by, key }) => by === next.from && key === next.append?.key);
    const proof: Before[] = [];
    for (const one of [next, before(next.to, other)]) {
      const why = contradicting([...assumed, one]);
      // The opposite order need not be tried if this one does not matter.
      if (!isAmong(why, one)) return why;
      proof.push(...why.filter((order) => !isAmong([one], order)));
    }
    return [...proof, { ...next, reason: 'either way' }];
  };
  const proof = contradicting([]);
  if (tried > MOST_TRIED) return 'undecided';
  return proof.length === 0 ? undefined : proofOf(proof);
}

const before = (from: number, append: Append | undefined): Before => ({
  from,
  to: append?.by ?? from,
  reason: 'appended before',
  append,
});

const isAmong = (orders: readonly Before[], { from, reason, append }: Before): boolean =>
  orders.some((one) => one.from === from && one.append === append && one.reason === reason);

/** Orders the appends by the completion of their transactions, except where another order is assumed. */
function likelyOrders(appends: readonly Append[], assumed: readonly Before[]): readonly Before[] {
  const rest = [...appends];
  const orders: Before[] = [];
  const isFree = (append: Append) => !rest.some(({ by }) => isAmong(assumed, before(by, append)));
  for (let last: Append | undefined; rest.length > 0; ) {
    const [next] = rest.splice(Math.max(0, rest.findIndex(isFree)), 1);
    if (last !== undefined) orders.push(before(last.by, next));
    last = next;
  }
  return orders;
}
