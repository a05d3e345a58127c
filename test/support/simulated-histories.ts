/** Seeded histories of correct objects, as the lines of a history file. */

import { getOrCreate, range } from '../../checker/language/collections.ts';
import { randomNumbers } from '../../checker/language/values/random-numbers.ts';
import type { HistoryLine } from '../../checker/systems/histories/parse-entries.ts';

type Request = Pick<HistoryLine, 'f' | 'key' | 'value'>;
type Result = Pick<HistoryLine, 'type' | 'value'>;
type Random = (limit: number) => number;

/** An object under test. Each call of it chooses a request, and returns it with the function that makes it take effect. */
export type Workload = (below: Random) => readonly [Request, () => Result];

export interface Load {
  readonly clients: number;
  readonly calls: number;
  /** The percentage of calls whose response is lost. */
  readonly timeouts?: number;
  readonly seed?: number;
}

/** Interleaves clients at random. A call takes effect at some moment between its two lines. */
export function simulate(
  workload: Workload,
  { clients, calls, timeouts = 0, seed = 1 }: Load,
): HistoryLine[] {
  const below = randomNumbers(seed);
  const lines: HistoryLine[] = [];
  let started = 0;
  function* client(process: number) {
    while (started < calls) {
      started++;
      const [request, takeEffect] = workload(below);
      yield lines.push({ process, type: 'invoke', ...request });
      const result = takeEffect();
      yield;
      const isLost = below(100) < timeouts;
      yield lines.push({ process, ...request, ...(isLost ? { type: 'info' } : result) });
    }
  }
  const running = range(0, clients).map(client);
  while (running.length > 0) {
    const index = below(running.length);
    if (running[index]?.next().done) running.splice(index, 1);
  }
  return lines;
}

const OK = { type: 'ok' } as const;

/** Registers with compare-and-set that start as null. @param values how many values are written; by default, each is new */
export function registers({ keys = 1, values = Number.POSITIVE_INFINITY } = {}): Workload {
  const stored = new Map<string, number>();
  let written = 0;
  return (below) => {
    const key = `k${below(keys)}`;
    const current = () => stored.get(key) ?? null;
    if (below(2)) return [{ f: 'read', key }, () => ({ ...OK, value: current() })];
    const [expected, value] = [current(), Number.isFinite(values) ? below(values) : ++written];
    const write = (): Result => {
      stored.set(key, value);
      return OK;
    };
    if (below(3)) return [{ f: 'write', key, value }, write];
    const request = { f: 'cas', key, value: [expected, value] };
    return [request, () => (current() === expected ? write() : { type: 'fail' })];
  };
}

export function additions(): Workload {
  let sum = 0;
  return (below) => {
    if (below(2)) return [{ f: 'read' }, () => ({ ...OK, value: sum })];
    const value = 1 + below(3);
    const add = (): Result => {
      sum += value;
      return OK;
    };
    return [{ f: 'add', value }, add];
  };
}

/** A queue. @param enqueues their percentage of the calls. Above 50, the queue grows without end. */
export function deliveries({ enqueues = 45, values = Number.POSITIVE_INFINITY } = {}): Workload {
  const items: number[] = [];
  let sent = 0;
  return (below) => {
    if (below(100) >= enqueues)
      return [{ f: 'dequeue' }, () => ({ ...OK, value: items.shift() ?? null })];
    const value = Number.isFinite(values) ? below(values) : ++sent;
    const enqueue = (): Result => {
      items.push(value);
      return OK;
    };
    return [{ f: 'enqueue', value }, enqueue];
  };
}

/** Strictly serializable transactions on eight lists at a time. As in Jepsen, a list is retired after 16 appends, and never read again. */
export function listAppends(): Workload {
  const lists = new Map<number, number[]>();
  const counts = new Map<number, number>();
  const operation = (below: Random) => {
    const slot = below(8);
    const count = counts.get(slot) ?? 0;
    const key = 8 * Math.floor(count / 16) + slot;
    if (below(2)) return ['r', key, null] as const;
    counts.set(slot, count + 1);
    return ['append', key, count] as const;
  };
  return (below) => {
    const operations = range(0, 3).map(() => operation(below));
    const commit = () =>
      operations.map(([f, key, value]) => {
        const list = getOrCreate(lists, key, () => []);
        if (value !== null) list.push(value);
        return [f, key, value ?? [...list]];
      });
    return [{ f: 'txn', value: operations }, () => ({ ...OK, value: commit() })];
  };
}

/** Makes a response near the end repeat that of a much earlier call: a stale read, or a duplicate delivery. */
export function withRepeatedResponse(lines: readonly HistoryLine[]): HistoryLine[] {
  const responseAfter = (share: number) =>
    lines.findIndex(
      ({ type, f, value }, index) =>
        index > share * lines.length && type === 'ok' && /read|dequeue/.test(f) && value !== null,
    );
  const [early, late] = [responseAfter(0.8), responseAfter(0.9)];
  return lines.map((line, index) =>
    index === late ? { ...line, value: lines[early]?.value } : line,
  );
}

/** The lines of a file in JSON Lines, of which the last is empty. */
export const toJsonLines = (lines: readonly object[]): string[] => [
  ...lines.map((line) => JSON.stringify(line)),
  '',
];
