/** Collects the names of the fields that the states of a search have, so that a misspelt field can be told from an optional one. */

import { getOrCreate } from '../../../language/collections.ts';
import { isObject } from '../../../language/validators.ts';
import { isPlain } from '../../../language/values/canonical-key.ts';
import { detailsOf } from '../../servers/server-data.ts';
import { nameOf } from '../../tasks/values/class-table.ts';
import { fieldsOf, isOrdinary, MAX_OBJECTS, objectsIn } from '../../tasks/values/members.ts';
import { CLASS } from '../../tasks/values/property-data.ts';
import type { Execution } from '../execution.ts';

/** A fake, a database, a table or all tasks together, whose objects may stand in for each other. */
export interface FieldGroup {
  /** A field of the copy of an instance is also listed as `Reply.status`. */
  readonly names: Set<string>;
  /** The fields that have held an empty object, which is then likely a dictionary. */
  readonly dictionaries: Set<string>;
  /** Whether it has too many objects to know all their fields. */
  isPartial?: boolean;
}

/** The group of the tasks, which often run the same code. */
const TASKS = '';

export class KnownFields {
  /** Whether a field or a class has appeared since this was last reset. */
  hasNews = false;
  /** The prototypes of the instances in the results of tasks, by the names of their classes. */
  readonly classes = new Map<string, object>();
  readonly #groups = new Map<string, FieldGroup>();
  readonly #tasks = new Set<string>();

  /** @param name a member of the state, or a table such as `db.orders` */
  groupOf(name: string): FieldGroup {
    const create = () => ({ names: new Set<string>(), dictionaries: new Set<string>() });
    return getOrCreate(this.#groups, this.#tasks.has(name) ? TASKS : name, create);
  }

  /** Notes some members of a state. */
  note({ tasks }: Execution, members: Readonly<Record<string, unknown>>): void {
    for (const { name, resultClasses } of tasks) {
      this.#tasks.add(name);
      for (const prototype of resultClasses) this.classes.set(nameOf(prototype), prototype);
    }
    for (const [name, member] of Object.entries(members)) {
      const { keys, tables, exact = {} } = detailsOf(member);
      if (tables) this.#noteTables(name, exact);
      else if (!keys) this.#noteObjects(this.groupOf(name), member);
    }
  }

  toJSON = (): unknown => [[...this.classes.keys()], this.#groups];

  #noteTables(database: string, tables: object): void {
    for (const [table, [row = {}]] of Object.entries(tables)) {
      this.#add(this.groupOf(database), table);
      for (const column of Object.keys(row))
        this.#add(this.groupOf(`${database}.${table}`), column);
    }
  }

  #noteObjects(group: FieldGroup, root: unknown): void {
    const objects = group.isPartial ? [root] : objectsIn(root);
    group.isPartial ||= objects.length === MAX_OBJECTS;
    for (const object of objects.filter(isOrdinary)) {
      const fields = fieldsOf(object);
      const [, className] = fields.find(([name]) => name === CLASS) ?? [];
      for (const [name, value] of fields) {
        this.#add(group, name);
        if (typeof className === 'string') this.#add(group, `${className}.${name}`);
        if (isObject(value) && isPlain(value) && Object.keys(value).length === 0)
          group.dictionaries.add(name);
      }
    }
  }

  #add({ names }: FieldGroup, name: string): void {
    this.hasNews ||= !names.has(name);
    names.add(name);
  }
}
