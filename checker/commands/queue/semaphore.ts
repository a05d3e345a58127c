/**
 * A first-in, first-out counting semaphore. A queue worker has one permit for each share of its memory, so that a large search can wait for
 * all of them.
 */
export class Semaphore {
  #available: number;
  readonly #waiters: { readonly permits: number; readonly enter: () => void }[] = [];

  constructor(total: number) {
    this.#available = total;
  }

  /** Waits until that many permits are free, and holds them while `run` runs. */
  async withPermits<Result>(permits: number, run: () => Promise<Result>): Promise<Result> {
    await new Promise<void>((enter) => {
      this.#waiters.push({ permits, enter });
      this.#admit();
    });
    try {
      return await run();
    } finally {
      this.#available += permits;
      this.#admit();
    }
  }

  #admit(): void {
    while (this.#waiters[0] && this.#waiters[0].permits <= this.#available) {
      const { permits, enter } = this.#waiters.shift()!;
      this.#available -= permits;
      enter();
    }
  }
}
