import { ModelError } from '../../language/errors.ts';
import type { ProtocolInstance } from '../../language/model/instance.ts';
import type { Envelope } from '../../language/model/subject.ts';
import { unknownName } from '../../language/suggestions.ts';
import type { Json } from '../../language/values/canonical.ts';
import type { JsonObject } from '../../language/values/shape.ts';
import type { LogMapping } from './mapping.ts';
import { fits, keyOfFields, type Names, shownForm } from './shown-form.ts';

interface Local {
  readonly at: number;
  readonly local: unknown;
}

/**
 * Projects the states and messages of a model to their form in the log, through the user's mapping, so that trace validation can compare
 * the two.
 */
export class Projection {
  readonly unlogged: readonly string[];
  readonly #names: Names;
  readonly #processes: ProtocolInstance['processes'];
  readonly #mapping: LogMapping;
  /** The state fields that some line has logged, by role. */
  readonly #shown = new Map<string, Set<string>>();

  /** @throws ModelError if the names in the mapping do not match the processes */
  constructor(protocol: ProtocolInstance, mapping: LogMapping) {
    this.#names = namesOf(protocol, mapping);
    this.unlogged = mapping.unlogged;
    this.#processes = protocol.processes;
    this.#mapping = mapping;
  }

  /** The name of a process in the log. */
  nameOf(at: number): string | number {
    return this.#names.get(this.#processes[at]!.id)!;
  }

  /** Converts a value to its form in the log. */
  form(value: unknown): Json {
    return shownForm(value, this.#names);
  }

  /** The fields of a local state. */
  state(one: Local): JsonObject {
    return Object(this.form(this.#fieldsOf(one)));
  }

  /** The fields of a message; undefined if it is never logged. */
  message(one: Envelope): JsonObject | undefined {
    const fields = this.#mapping.message(one.message, one);
    return fields && Object(this.form(fields));
  }

  /** A key for the logged fields of a message; empty if it is never logged. */
  keyOf(one: Envelope): string {
    return this.keyOfFields(this.#mapping.message(one.message, one) ?? {});
  }

  /** The same key, for the fields of a message in a line. */
  keyOfFields(fields: object): string {
    return keyOfFields(fields, this.#names);
  }

  /** Whether a local state matches the fields in a line. */
  fits(shown: object, one: Local): boolean {
    this.#note(shown, this.#processes[one.at]!.roleName);
    return fits(shown, this.#fieldsOf(one), this.#names);
  }

  /** The fields of a local state that no line has logged for any process of its role, such as `field term of server`. */
  neverShown(one: Local): readonly string[] {
    const { roleName } = this.#processes[one.at]!;
    const shown = this.#shown.get(roleName);
    return Object.keys(this.state(one)).flatMap((name) =>
      shown?.has(name) ? [] : [`field ${name} of ${roleName}`],
    );
  }

  #note(shown: object, roleName: string): void {
    const names = this.#shown.get(roleName) ?? new Set();
    this.#shown.set(roleName, names);
    for (const [name, value] of Object.entries(shown)) if (value !== undefined) names.add(name);
  }

  #fieldsOf({ at, local }: Local): object {
    const { id, roleName } = this.#processes[at]!;
    return this.#mapping.state[roleName]?.(local, id) ?? {};
  }
}

/**
 * The names of all processes in a log.
 * @throws ModelError if there are more or fewer names than processes, or two processes have the same name
 */
function namesOf({ processes, roles }: ProtocolInstance, { names, spec }: LogMapping): Names {
  const all = Object.keys(roles).flatMap((role) => {
    const ids = processes.filter(({ roleName }) => roleName === role).map(({ id }) => id);
    const given = names[role] ?? ids.map(String);
    if (given.length !== ids.length)
      throw new ModelError(
        `names.${role} lists ${given.length} names, but ${spec.name} has ${ids.length} processes of that role. Adjust the count with set: { … }.`,
      );
    return ids.map((id, at) => [id, given[at]!] as const);
  });
  const stray = Object.keys(names).find((role) => !Object.hasOwn(roles, role));
  if (stray !== undefined) throw new ModelError(unknownName('role', stray, Object.keys(roles)));
  const texts = all.map(([, name]) => String(name));
  const twice = texts.find((text, at) => texts.indexOf(text) < at);
  if (twice !== undefined)
    throw new ModelError(`two processes share the name ${twice} in the log.`);
  return new Map(all);
}
