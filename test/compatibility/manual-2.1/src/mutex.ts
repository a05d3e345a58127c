export class Mutex {
  readonly #callers: (() => void)[] = [];

  /** Resolves when the caller may enter. */
  acquire(): Promise<void> {
    return new Promise((enter) => {
      this.#callers.push(enter);
      if (this.#callers.length === 1) enter();
    });
  }

  release(): void {
    this.#callers.shift();
    this.#callers[0]?.();
  }
}
