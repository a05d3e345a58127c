/** Says which machines can exchange packets. Whatever is sent between two others waits, until they can or its sender gives up. */

/** Two groups of nodes that cannot reach each other. Any other node reaches both. */
export type Sides = readonly [away: readonly string[], rest: readonly string[]];

export const separates = ([away, rest]: Sides, one: string, other: string): boolean =>
  (away.includes(one) && rest.includes(other)) || (away.includes(other) && rest.includes(one));

export class Reachability {
  #partition: Sides | undefined;
  readonly #dead = new Set<string>();
  readonly #onChange: () => void;

  constructor(onChange: () => void) {
    this.#onChange = onChange;
  }

  get isPartitioned(): boolean {
    return this.#partition !== undefined;
  }

  /** Whether the machine of a node is off. */
  isDead(node: string): boolean {
    return this.#dead.has(node);
  }

  separates(one: string, other: string): boolean {
    return this.#partition !== undefined && separates(this.#partition, one, other);
  }

  connects(one: string, other: string): boolean {
    return !this.separates(one, other) && !this.isDead(one) && !this.isDead(other);
  }

  /** @param sides undefined heals the partition */
  divide(sides: Sides | undefined): void {
    this.#partition = sides;
    this.#onChange();
  }

  switchOff(node: string): void {
    this.#dead.add(node);
    this.#onChange();
  }

  switchOn(node: string): void {
    if (this.#dead.delete(node)) this.#onChange();
  }
}
