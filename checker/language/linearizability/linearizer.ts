import { getOrCreate } from '../collections.ts';
import type { ProcessId } from '../values/process-id.ts';
import type { CallHistory, ClientHistory, HistoryOperation } from './call-history.ts';
import { LinearizationSearch, type ThreadOperation } from './linearization-search.ts';
import { type MemoisedObject, memoisedObject } from './memoised-object.ts';
import type { AnyObject, Call } from './sequential-object.ts';

/** The order that a linearization must respect: real time between all calls, or only each client's program order. */
export type Order = 'real-time' | 'program';

/** Calls of one client that take effect in this order. */
type Thread = readonly ThreadOperation[];

/**
 * Decides whether the history in a state is linearizable: whether its calls and their responses fit one sequential order. It
 * runs for every state of a search, so it caches the conversion of histories to the input of `LinearizationSearch`.
 */
export class Linearizer {
  readonly #object: MemoisedObject;
  readonly #order: Order;
  #clients: readonly ProcessId[] = [];
  /** For each client, the threads of its histories. A few histories per client occur in many combinations. */
  #cache: readonly WeakMap<ClientHistory, readonly Thread[]>[] = [];
  /** The last linearization that was found. It also fits many of the next histories, which differ by a step or two. */
  #lastOrder: readonly number[] = [];

  constructor(object: AnyObject, order: Order) {
    this.#object = memoisedObject(object);
    this.#order = order;
  }

  isLinearizable(history: CallHistory): boolean {
    const threads = this.#threadsOf(history);
    const search = new LinearizationSearch(threads, this.#object, this.#lastOrder);
    if (!search.succeeds()) return false;
    this.#lastOrder = search.order;
    return true;
  }

  /** The main thread of each client, then one thread for each call that a crash interrupted. */
  #threadsOf(history: CallHistory): readonly Thread[] {
    const clients: ProcessId[] = [];
    const histories: ClientHistory[] = [];
    history.forEach((clientHistory, client) => {
      clients.push(client);
      histories.push(clientHistory);
    });
    if (!isSameList(clients, this.#clients)) {
      this.#clients = clients;
      this.#cache = clients.map(() => new WeakMap());
    }
    const threads: Thread[] = [];
    const interrupted: Thread[] = [];
    for (let index = 0; index < histories.length; index++) {
      const all = this.#clientThreads(index, histories[index]!);
      threads.push(all[0]!);
      for (let thread = 1; thread < all.length; thread++) interrupted.push(all[thread]!);
    }
    return interrupted.length === 0 ? threads : [...threads, ...interrupted];
  }

  /** The main thread of a client, then one thread for each of its interrupted calls. */
  #clientThreads(index: number, history: ClientHistory): readonly Thread[] {
    return getOrCreate(this.#cache[index]!, history, () => {
      const client = this.#clients[index]!;
      const { finished, pending, abandoned } = history;
      const main = [...finished, ...(pending === null ? [] : [pending])];
      return [main, ...abandoned.toArray().map((operation) => [operation])].map((thread) =>
        thread.map((operation) => this.#toThreadOperation(client, operation)),
      );
    });
  }

  #toThreadOperation(
    client: ProcessId,
    { call, answer: response, after }: HistoryOperation,
  ): ThreadOperation {
    return {
      // A history has only calls that are declared for its object.
      operation: this.#object.operationId(client, call as Call),
      response: response === undefined ? undefined : this.#object.responses.idOf(response),
      minCounts: this.#clients.map((other) =>
        this.#order === 'real-time' || other === client ? (after.get(other) ?? -1) + 1 : 0,
      ),
    };
  }
}

const isSameList = (a: readonly ProcessId[], b: readonly ProcessId[]): boolean =>
  a.length === b.length && a.every((client, index) => client === b[index]);
