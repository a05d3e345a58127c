import { cycleIn } from './cycles.ts';
import type { Anomaly } from './levels.ts';
import type { Append } from './lists.ts';
import { orderGraph } from './order-graph.ts';
import type { Before, OrderedList } from './orders.ts';
import { proofOf } from './proof.ts';
import type { RecordedTransaction } from './transaction.ts';

/** The most orders that are tried of appends that nobody read. */
const MOST_TRIED = 1000;

/**
 * Finds out why no snapshots explain the answers. Undefined if some do.
 *
 * Two transactions that append to the same list must not run at the same time, whichever was first. Where nobody read their appends, a likely
 * order is tried, and where that leads to a contradiction, both.
 */
export function snapshotConflict(
  history: readonly RecordedTransaction[],
  lists: readonly OrderedList[],
): Anomaly | 'undecided' | undefined {
  const unread = lists.map((list) => list.unread.filter(({ earlier }) => earlier === undefined));
  const cycle = (assumed: readonly Before[]) =>
    cycleIn(orderGraph(history, lists, 'snapshots', assumed));
  let tried = 0;
  /** The orders that contradict the assumed ones; none if these explain the answers. */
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

/** The order in which the transactions ended, as far as no other one is assumed. */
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
