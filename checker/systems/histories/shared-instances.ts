import { ModelError } from '../../language/errors.ts';
import {
  contentOf,
  isContent,
  isNative,
  type Native,
  replaceParts,
} from '../../language/linearizability/contents.ts';
import { keyOf } from '../../language/linearizability/equality.ts';
import { isObject } from '../../language/validators.ts';
import { isMarkedFrozen } from '../../language/values/canonical-key.ts';
import { formatModelValue } from '../../language/values/format.ts';

/**
 * Translates between the dates and bytes that a sequential specification works with, and their contents, which the search can intern.
 * Equal contents always yield the same instance, so that a specification may compare them with `===` or use them as keys.
 */
export class SharedInstances {
  readonly #instances = new Map<string, Native>();

  /** Replaces the dates and bytes in a value by their contents. Interned values, which are frozen, have none. */
  readonly encode = (value: unknown): unknown =>
    isObject(value) ? replaceParts(value, isNative, this.#register, isMarkedFrozen) : value;

  /** The inverse of `encode`. */
  readonly decode = <Value>(value: Value): Value =>
    // The value gets back the type that it had before it was encoded.
    this.#instances.size === 0 ? value : (replaceParts(value, isContent, this.#lookUp) as Value);

  readonly #register = (instance: Native): object => {
    const content = contentOf(instance);
    const known = this.#instances.get(keyOf(content));
    // A Buffer can serve as a Uint8Array, but not the reverse.
    if (known === undefined || (Buffer.isBuffer(instance) && !Buffer.isBuffer(known)))
      this.#instances.set(keyOf(content), instance);
    return content;
  };

  readonly #lookUp = (content: object): Native => {
    const instance = this.#instances.get(keyOf(content))!;
    if (keyOf(contentOf(instance)) === keyOf(content)) return instance;
    throw new ModelError(
      `The sequential specification changed ${formatModelValue(content)} in place. Its functions must be pure, so change a copy instead.`,
    );
  };
}
