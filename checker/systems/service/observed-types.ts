import { Record } from 'immutable';
import { getOrCreate } from '../../language/collections.ts';
import { ModelError } from '../../language/errors.ts';
import { isPlain } from '../../language/values/canonical-key.ts';
import { isHiddenField } from '../../language/values/json.ts';
import { ProcessId } from '../../language/values/process-id.ts';
import { isRising } from '../../language/values/rising.ts';

/**
 * The types that occurred in a sample of a model's values, by path, such as `message pay.amount`. `holds/core` uses them to validate data
 * from outside. A sample may be incomplete, so an unknown path is accepted, and only a type that contradicts the whole sample is an error.
 */
export class ObservedTypes {
  readonly #types = new Map<string, Set<string>>();

  has(path: string): boolean {
    return this.#types.has(path);
  }

  add(path: string, value: unknown): void {
    for (const [subpath, type] of typesByPath(value, path))
      if (type !== 'null') getOrCreate(this.#types, subpath, () => new Set<string>()).add(type);
  }

  /** @throws ModelError for the first nested value whose type never occurred at its path */
  validate(path: string, value: unknown): void {
    for (const [subpath, type] of typesByPath(value, path)) {
      const sampledTypes = this.#types.get(subpath);
      if (type !== 'null' && sampledTypes?.has(type) === false)
        throw new ModelError(
          `${subpath} is ${type}, but in the model it is ${[...sampledTypes].join(' or ')}.`,
        );
    }
  }
}

/** The types of a value and of everything in it, with their paths. The items of a collection share a path. */
export function* typesByPath(
  value: unknown,
  path = '',
): Iterable<readonly [path: string, type: string]> {
  if (value === undefined) return;
  yield [path, describeType(value)];
  if (typeof value !== 'object' || value === null) return;
  if (value instanceof ProcessId || isRising(value)) return;
  if (Record.isRecord(value) || isPlain(value)) {
    const fields = Record.isRecord(value) ? value.toObject() : value;
    for (const [name, field] of Object.entries(fields))
      if (!isHiddenField(name)) yield* typesByPath(field, `${path}.${name}`);
    return;
  }
  const itemPath = `${path}[]`;
  // All other data are arrays and collections.
  for (const item of (value as readonly unknown[]).values()) yield* typesByPath(item, itemPath);
}

/** Describes the type of a value for an error message. */
function describeType(value: unknown): string {
  if (value === null) return 'null';
  if (typeof value !== 'object') return `a ${typeof value}`;
  if (value instanceof ProcessId) return 'a process id';
  if (isRising(value)) return `a rising ${value.family}`;
  if (Record.isRecord(value)) return `a ${Record.getDescriptiveName(value)}`;
  if (isPlain(value)) return 'an object';
  return Array.isArray(value) ? 'an array' : `a ${value.constructor.name}`;
}
