/**
 * Decides which changes to a database session end with their execution. A task that sends `LISTEN` or `SET` sends it again in the next
 * execution, so the change must be undone. A pool that sets up each new connection, or a client that remembers its subscriptions, does not,
 * so the change must stay. The two are indistinguishable until a schedule is repeated, which the search does whenever there is a new
 * change.
 */
export class SessionChanges {
  /** Whether a change has been seen, and left in effect, for the first time. The search resets this flag. */
  hasNew = false;
  /** Whether the code has repeated a change, by the request that caused it. */
  readonly #isRepeated = new Map<string, boolean>();

  isRepeated = (text: string): boolean => this.#isRepeated.get(text) === true;

  noteRequest(text: string): void {
    if (this.#isRepeated.has(text)) this.#isRepeated.set(text, true);
  }

  /** The client has undone a change itself, so its next request for it says nothing about what it remembers. */
  noteUndone(text: string): void {
    if (this.#isRepeated.get(text) === false) this.#isRepeated.delete(text);
  }

  /** Whether to undo the change that this request has caused, at a crash or at the end of an execution. */
  mustUndo(text: string): boolean {
    const isRepeated = this.#isRepeated.get(text);
    this.#isRepeated.set(text, isRepeated ?? false);
    this.hasNew ||= isRepeated === undefined;
    return isRepeated ?? false;
  }
}
