/**
 * A first-in, first-out counting semaphore. A queue worker has one permit for each share of its memory, so that a large search can wait for
 * all of them.
 */
export class Semaphore {
  #free: number;
  readonly #waiting: { readonly permits: number; readonly enter: () => void }[] = [];

  constructor(total: number) {
    this.#free = total;
  }

  /** Waits until that many permits are free, and holds them while `run` runs. */
  async withPermits<Result>(permits: number, run: () => Promise<Result>): Promise<Result> {
    await new Promise<void>((enter) => {
      this.#waiting.push({ permits, enter });
      this.#admit();
    });
    try {
      return await run();
    } finally {
      this.#free += permits;
      this.#admit();
    }
  }

  #admit(): void {
    for (let next = this.#waiting[0]; next && next.permits <= this.#free; next = this.#waiting[0]) {
      this.#waiting.shift();
      this.#free -= next.permits;
      next.enter();
    }
  }
}
