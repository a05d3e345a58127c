import type { ProcessId } from '../../language/values/process-id.ts';
import type { CallHistory, ClientHistory, Operation } from './call-history.ts';
import { type MemoisedObject, memoisedObject } from './memoised-object.ts';
import { OrderSearch, type Step } from './order-search.ts';
import type { Call, SequentialObject } from './sequential-object.ts';

/** The order that a linearization must respect: real time between all calls, or only each client's program order. */
export type Order = 'real-time' | 'program';

/** Calls of one client that take effect in this order. */
type Thread = readonly Step[];

/**
 * Decides whether the history in a state is linearizable. It runs for every state of a search, so it caches the conversion of histories to
 * the input of `LinearizationSearch`.
 */
export class Linearizer {
  readonly #object: MemoisedObject;
  readonly #order: Order;
  #clients: readonly ProcessId[] = [];
  /** For each client, the threads of its histories. A few histories per client occur in many combinations. */
  #known: readonly WeakMap<ClientHistory, readonly Thread[]>[] = [];
  /** The last linearization that was found. It also fits many of the next histories, which differ by a step or two. */
  #last: readonly number[] = [];

  constructor(object: SequentialObject<Call, unknown>, order: Order) {
    this.#object = memoisedObject(object);
    this.#order = order;
  }

  isLinearizable(history: CallHistory): boolean {
    const search = new OrderSearch(this.#threadsOf(history), this.#object, undefined, this.#last);
    if (search.succeeds() !== true) return false;
    this.#last = search.order;
    return true;
  }

  /** The main thread of each client, then one thread for each call that a crash interrupted. */
  #threadsOf(history: CallHistory): readonly Thread[] {
    const clients: ProcessId[] = [];
    const histories: ClientHistory[] = [];
    history.forEach((one, client) => {
      clients.push(client);
      histories.push(one);
    });
    if (!isSameList(clients, this.#clients)) {
      this.#clients = clients;
      this.#known = clients.map(() => new WeakMap());
    }
    const threads: Thread[] = [];
    const cutOff: Thread[] = [];
    for (let index = 0; index < histories.length; index++) {
      const all = this.#ofClient(index, histories[index]!);
      threads.push(all[0]!);
      for (let other = 1; other < all.length; other++) cutOff.push(all[other]!);
    }
    return cutOff.length === 0 ? threads : [...threads, ...cutOff];
  }

  /** The main thread of a client, then one thread for each of its interrupted calls. */
  #ofClient(index: number, history: ClientHistory): readonly Thread[] {
    const known = this.#known[index]!.get(history);
    if (known !== undefined) return known;
    const client = this.#clients[index]!;
    const { finished, pending, abandoned } = history;
    const main = [...finished, ...(pending === null ? [] : [pending])];
    const threads = [main, ...abandoned.toArray().map((one) => [one])].map((thread) =>
      thread.map((one) => this.#stepOf(client, one)),
    );
    this.#known[index]!.set(history, threads);
    return threads;
  }

  #stepOf(client: ProcessId, { call, answer, after }: Operation): Step {
    return {
      // A history has only calls that are declared for its object.
      operation: this.#object.operationId(client, call as Call),
      answer: answer === undefined ? undefined : this.#object.answers.idOf(answer),
      after: this.#clients.map((other) =>
        this.#order === 'real-time' || other === client ? (after.get(other) ?? -1) + 1 : 0,
      ),
    };
  }
}

const isSameList = (one: readonly ProcessId[], other: readonly ProcessId[]): boolean =>
  one.length === other.length && one.every((client, index) => client === other[index]);
