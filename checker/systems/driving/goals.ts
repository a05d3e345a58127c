/** The coverage goals of model-based testing, derived from the transitions of a model. */

import { isCollection, Record } from 'immutable';
import { getOrCreate } from '../../language/collections.ts';
import type { ProtocolInstance } from '../../language/model/instance.ts';
import { objectOf } from '../../language/model/mutable/object-view.ts';
import { plainCopyOf } from '../../language/model/mutable/plain-data.ts';
import { isPlain } from '../../language/values/canonical-key.ts';
import { formatModelValue } from '../../language/values/format.ts';
import { ProcessId } from '../../language/values/process-id.ts';
import type { CoverageFunction, TransitionSummary } from '../../search/engine/coverage-items.ts';

/** For each role, a projection of its local state whose changes should be covered. */
export type CoverProjections = { readonly [role: string]: ((local: never) => unknown) | undefined };

/** For a field with more distinct values, only changes of its type, such as from none to a string, are goals. */
const MAX_DISTINCT_VALUES = 8;

/** The field that a goal is about, and whether it concerns the field's values or only their types. */
interface FieldGoal {
  readonly field: string;
  readonly isAboutTypes: boolean;
}

/**
 * The goals that tests of an implementation should cover: each action, message, timer and fault of each role; each combination of messages
 * that these send; and each change that they make to a string or boolean field, to the size of a collection, or to the user's projections.
 */
export class Goals {
  readonly #protocol: ProtocolInstance;
  readonly #projections: CoverProjections;
  readonly #idPattern: RegExp;
  /** The distinct values of each field of a role. */
  readonly #values = new Map<string, Set<string>>();
  readonly #fieldGoals = new Map<string, FieldGoal>();

  constructor(protocol: ProtocolInstance, projections: CoverProjections) {
    const { processes, symmetricValues } = protocol;
    this.#protocol = protocol;
    this.#projections = projections;
    const ids = [...processes.map(({ id }) => id), ...symmetricValues.flat()];
    const roles = [...new Set(ids.map(({ role }) => role.replace(/\W/g, '\\$&')))];
    this.#idPattern = new RegExp(`\\b(${roles.join('|')})-\\d+\\b`, 'g');
  }

  /** The names of the goals that a transition reaches. They name roles, not processes. */
  readonly reachedBy: CoverageFunction = ({ name, role, change, sent }) => {
    const stepName = this.#withoutIds(name);
    const label = role === undefined ? stepName : `${role}: ${stepName}`;
    if (role === undefined || change === undefined) return [label];
    const kinds = [...new Set(sent.map(({ kind }) => kind))].sort();
    const isCrash = name === 'crash' || name === 'restart';
    return [
      label,
      ...(isCrash && kinds.length === 0
        ? []
        : [`${label}, sends ${kinds.join(' and ') || 'nothing'}`]),
      ...this.#changes(role, stepName, change),
    ];
  };

  /** Whether a candidate goal still counts, now that the values of all fields are known. */
  isGoal(name: string): boolean {
    const fieldGoal = this.#fieldGoals.get(name);
    return (
      fieldGoal === undefined || fieldGoal.isAboutTypes === this.#hasManyValues(fieldGoal.field)
    );
  }

  /** The goals that are changes of local state, by the field that changes. */
  fieldChanges(names: readonly string[]): ReadonlyMap<string, string> {
    const changes = names.filter((name) => name.includes(' → ') && this.isGoal(name));
    return new Map(changes.map((name) => [this.#fieldGoals.get(name)?.field ?? '', name]));
  }

  #changes(
    role: string,
    cause: string,
    { before, after }: NonNullable<TransitionSummary['change']>,
  ) {
    const newFields = new Map(flattenFields(after));
    const goals = flattenFields(before).flatMap(([name, oldValue]) => {
      const newValue = newFields.get(name);
      if (!isTrackedValue(oldValue, name) || !isTrackedValue(newValue, name)) return [];
      // Collections of the same size may still differ.
      if (typeof newValue === 'number' && oldValue === newValue) return [];
      const field = `${role}:${name && ` ${name}`}`;
      const [oldLabel, newLabel] = [this.#format(oldValue), this.#format(newValue)];
      getOrCreate(this.#values, field, () => new Set())
        .add(oldLabel)
        .add(newLabel);
      const goal = (isAboutTypes: boolean, from: string, to: string) => {
        const goal = `${field} ${from === to ? `stays ${from}` : `${from} → ${to}`} by ${cause}`;
        this.#fieldGoals.set(goal, { field, isAboutTypes });
        return goal;
      };
      return [
        ...(this.#hasManyValues(field) ? [] : [goal(false, oldLabel, newLabel)]),
        ...(describeType(oldValue) === describeType(newValue)
          ? []
          : [goal(true, describeType(oldValue), describeType(newValue))]),
      ];
    });
    const projection = this.#projections[role];
    if (projection === undefined) return goals;
    // A role's projection is called only with that role's local states.
    const [from, to] = [before, after].map((local) =>
      this.#format(plainCopyOf(projection(objectOf(this.#protocol, local) as never))),
    );
    return from === to ? goals : [...goals, `${role}: ${from} → ${to} by ${cause}`];
  }

  #hasManyValues(field: string): boolean {
    return (this.#values.get(field)?.size ?? 0) > MAX_DISTINCT_VALUES;
  }

  #format(value: unknown): string {
    return this.#withoutIds(formatModelValue(value ?? null));
  }

  #withoutIds(text: string): string {
    return text.replace(this.#idPattern, '$1');
  }
}

/** Flattens a local state into paths and values. A collection is represented by its size, and a state without fields by itself. */
function flattenFields(value: unknown, path = ''): readonly (readonly [string, unknown])[] {
  if (isCollection(value)) return [[`${path}.size`.replace(/^\./, ''), value.count()]];
  const fields = Record.isRecord(value) ? value.toObject() : value;
  if (!isPlain(fields)) return [[path, value]];
  const prefix = path === '' ? '' : `${path}.`;
  return Object.entries(fields).flatMap(([name, field]) =>
    flattenFields(field, `${prefix}${name}`),
  );
}

/** Whether changes of a value are goals: it is a string, a boolean, a process id, absent, or the size of a collection. */
const isTrackedValue = (value: unknown, path: string): boolean =>
  typeof value === 'number'
    ? path.endsWith('size')
    : value === undefined ||
      value === null ||
      value instanceof ProcessId ||
      /^(string|boolean)$/.test(typeof value);

const describeType = (value: unknown): string =>
  typeof value === 'string' ? 'a string' : value instanceof ProcessId ? 'a process' : 'none';
