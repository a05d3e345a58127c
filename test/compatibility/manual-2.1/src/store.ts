export class Store {
  #replica = 0;
  async write(value: number) { setTimeout(() => (this.#replica = value), 5); }
  async read() { return this.#replica; }
}
