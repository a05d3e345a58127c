/**
 * A first-in, first-out counting semaphore. A queue worker has one permit for each share of its memory, so that a large search can wait for
 * all of them.
 */
export class Shares {
  #free: number;
  readonly #waiting: { readonly shares: number; readonly enter: () => void }[] = [];

  constructor(all: number) {
    this.#free = all;
  }

  /** Waits until that many permits are free, and holds them while `run` runs. */
  async during<Result>(shares: number, run: () => Promise<Result>): Promise<Result> {
    await new Promise<void>((enter) => {
      this.#waiting.push({ shares, enter });
      this.#admit();
    });
    try {
      return await run();
    } finally {
      this.#free += shares;
      this.#admit();
    }
  }

  #admit(): void {
    for (let next = this.#waiting[0]; next && next.shares <= this.#free; next = this.#waiting[0]) {
      this.#waiting.shift();
      this.#free -= next.shares;
      next.enter();
    }
  }
}
