/** Detects tasks that share a connection or a pool, for which the search must explore additional orders of responses. */

/** Stands for a server that has other connections besides a shared one. */
const PARTLY_SHARED = '';

/**
 * The servers for which tasks have been seen to queue, on one connection or in a pool. The order of such a queue depends on when the
 * tasks receive their other responses, so these may then be late, at the cost of a preemption.
 */
export class ConnectionSharing {
  readonly #detected = new Set<string>();
  readonly #queried = new Set<string | undefined>();
  #explored: readonly string[] = [];

  /** @param hasOthers whether the tasks also use another connection to this server */
  note(server: string, hasOthers: boolean): void {
    this.#detected.add(hasOthers ? PARTLY_SHARED : server);
  }

  /** Whether the response of a server, or without one that of a fake, may be late. */
  allowsLate(server?: string): boolean {
    this.#queried.add(server);
    return this.#explored.some((shared) => shared !== server);
  }

  /** Applies the sharing detected so far. If this returns true, there are new schedules, so the search must begin again. */
  update(): boolean {
    const undelayed = [...this.#queried].filter((server) => !this.allowsLate(server));
    this.#explored = [...this.#detected];
    return undelayed.some((server) => this.allowsLate(server));
  }
}
