import { toStateValue } from '../../language/values/state-value.ts';
import { keyOf } from './same.ts';

/** Values with ids from 0 up: equal values have the same id. They are frozen. */
export class Interned<Value> {
  readonly #values: Value[] = [];
  readonly #ids = new Map<string, number>();

  /** @param key equal for equal values only */
  idOf(value: Value, key: string = keyOf(value)): number {
    const known = this.#ids.get(key);
    if (known !== undefined) return known;
    this.#ids.set(key, this.#values.length);
    return this.#values.push(toStateValue(value)) - 1;
  }

  get size(): number {
    return this.#values.length;
  }

  /** The value with an id that `idOf` returned. */
  valueOf(id: number): Value {
    return this.#values[id]!;
  }
}
