/** Writes bounds on the growing parts of a state, both as code for the user and as functions for a trial search. */

import type { ModelInstance } from '../../../language/model/instance.ts';
import type { Subject, World } from '../../../language/model/subject.ts';
import { atMost, atMostOverall, type Bound } from '../../../language/property/bound.ts';
import { isGrowing, MESSAGE, type StatePart } from '../../engine/state-parts.ts';

type AnyRoles = Subject & { readonly locals: Record<string, unknown> };
type AnyProtocol = Subject & { readonly world: World<unknown> };

export interface WrittenBound {
  readonly name: string;
  readonly code: string;
  readonly bound: Bound<Subject>;
}

/** @param count how many positive values each part may take. For a counter that is its limit, but a delay may rise in hundreds */
export function boundsOn(parts: readonly StatePart[], model: ModelInstance, count: number) {
  // A record is a part of its own only if it can be something else, such as null.
  const isOptional = ({ name }: StatePart) =>
    parts.some((outer) => name.startsWith(`${outer.name}.`));
  const growing = parts.filter(
    (part) => isGrowing(part) && part.accessor !== undefined && !isOptional(part),
  );
  // Messages mostly carry copies of what processes store, so they need a bound only if nothing else grows.
  const stored = growing.filter(({ name }) => !name.startsWith(MESSAGE));
  const limitOf = ({ lowest = [] }: StatePart) =>
    Math.ceil(Math.max(count, ...lowest.slice(0, count)));
  const bounds = (stored.length > 0 ? stored : growing).flatMap(
    (part) => boundOn(part, model, limitOf(part)) ?? [],
  );
  return [...new Map(bounds.map((bound) => [bound.name, bound])).values()];
}

function boundOn(part: StatePart, model: ModelInstance, limit: number): WrittenBound | undefined {
  const path = `${part.name}${part.accessor}`.replaceAll('[]', '.[]').split('.');
  const words = path.join(' ').match(/\w+/g) ?? [];
  const name = `max${words.map((word) => word[0]!.toUpperCase() + word.slice(1)).join('')}`;
  const [root = '', ...fields] = path;
  if (model.kind === 'system') {
    const code = `atMostOverall(${limit}, (state) => ${expression('state', path)})`;
    const bound = atMostOverall(limit, (state) => evaluate(state, path));
    return model.isAsync ? undefined : { name, code, bound };
  }
  if (root === MESSAGE) return { name, ...boundOnMessages(fields, limit) };
  if (root === 'history') {
    const code = `atMostOverall(${limit}, (_, { history }) => ${expression(root, fields)})`;
    return { name, code, bound: atMostOverall(limit, (_, world) => evaluate(world, path)) };
  }
  const code = `atMost(${limit}, '${root}', (me) => ${expression('me', fields)})`;
  const { measure } = atMost<AnyRoles, string>(limit, root, (local) => evaluate(local, fields));
  return Object.hasOwn(model.roles, root) ? { name, code, bound: { limit, measure } } : undefined;
}

function boundOnMessages(fields: readonly string[], limit: number) {
  const [field = ''] = fields;
  const size = `${JSON.stringify(field)} in message ? ${expression('Object(message)', fields)} : 0`;
  const code = `atMostOverall(${limit}, (_, { inFlight }) => Math.max(0, ...inFlight.map(({ message }) => ${size})))`;
  const { measure } = atMostOverall<AnyProtocol>(limit, (_, { inFlight }) =>
    Math.max(
      0,
      ...inFlight.map(({ message }) => (field in message ? evaluate(message, fields) : 0)),
    ),
  );
  return { code, bound: { limit, measure } };
}

/** The code that follows a path of fields, in which `[]` takes the maximum over a collection. */
function expression(start: string, [field, ...rest]: readonly string[]): string {
  if (field === undefined) return start;
  if (field === '[]')
    return `Math.max(0, ...Array.from(${start}.values(), (x) => ${expression('x', rest)}))`;
  const access = /^[a-z_]\w*$/i.test(field) ? `.${field}` : `[${JSON.stringify(field)}]`;
  return expression(start + access, rest);
}

/** The value of `expression`. A bound rejects the NaN that results if a state lacks the path. */
function evaluate(start: unknown, [field, ...rest]: readonly string[]): number {
  if (field === undefined) return Number(start ?? Number.NaN);
  if (field !== '[]') return evaluate(Object(start)[field], rest);
  return Math.max(0, ...Array.from(Object(start).values(), (member) => evaluate(member, rest)));
}
