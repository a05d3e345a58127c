/** The next step for the parts of a state that keep growing: merged messages, a bound, or both. */

import type { ModelInstance } from '../../../language/model/instance.ts';
import { isLiveness } from '../../../language/property/property.ts';
import {
  COPIES,
  isGrowing,
  MESSAGE,
  NOTICES,
  type StatePart,
} from '../../../search/engine/state-parts.ts';
import { livelockAdvice } from '../explanation/undecided.ts';
import type { SuggestedStep, UnfinishedScope } from './unfinished-scope.ts';

/** How many positive values a bound leaves to a part. For a counter that is its limit, but a delay may rise in hundreds. */
const VALUES_WITHIN_BOUND = 3;

export function limitGrowth(search: UnfinishedScope): SuggestedStep | undefined {
  // Either kind of growth alone keeps the state space infinite.
  const steps = [mergeMessages(search), addBound(search)].filter((step) => step !== undefined);
  if (steps.length === 0) return undefined;
  return [steps.map(([advice]) => advice).join(' '), ...steps.flatMap(([, ...code]) => code)];
}

function mergeMessages({ scope, parts = [] }: UnfinishedScope): SuggestedStep | undefined {
  const pile = parts.find((part) => isGrowing(part) && [COPIES, NOTICES].includes(part.name));
  if (pile === undefined || scope.environment.equalMessages === 'merged') return undefined;
  return [
    `The ${pile.name} pile up, so merge them in the spec. That can hide bugs that need two of them, and break a protocol that counts them.`,
    "equalMessages: 'merged',",
  ];
}

function addBound({ spec, scope, parts = [] }: UnfinishedScope): SuggestedStep | undefined {
  const hasLiveness = scope.properties.some(({ kind }) => isLiveness(kind));
  for (const part of partsToBound(parts)) {
    if (hasLiveness && part.accessor === '') return [livelockAdvice(`${part.name} grows forever`)];
    const path = `${part.name}${part.accessor}`.replaceAll('[]', '.[]').split('.');
    const words = path.join(' ').match(/\w+/g) ?? [];
    const name = `max${words.map((word) => word.charAt(0).toUpperCase() + word.slice(1)).join('')}`;
    const lowest = part.lowest?.slice(0, VALUES_WITHIN_BOUND) ?? [];
    const code = boundOn(path, scope.model, Math.ceil(Math.max(VALUES_WITHIN_BOUND, ...lowest)));
    if (code === undefined || name in spec.parameters) continue;
    const hasBounds = Object.keys(spec.bounds).length > 0;
    return [
      `If nothing limits ${part.name}, add this bound to ${hasBounds ? "the spec's bounds" : 'the spec'}, with its import. It can hide bugs that need larger values, so raise it if a quorum or a window needs more.`,
      hasBounds ? `${name}: ${code},` : `bounds: { ${name}: ${code} },`,
    ];
  }
  return undefined;
}

/** The growing parts that a bound can measure, the fastest first. Messages come last, because they mostly carry what processes store. */
function partsToBound(parts: readonly StatePart[]): readonly StatePart[] {
  // A record is a part of its own only if it can be something else, such as null.
  const isOptional = ({ name }: StatePart) =>
    parts.some((outer) => name.startsWith(`${outer.name}.`));
  const rank = ({ name, rises }: StatePart) => (name.startsWith(MESSAGE) ? 0 : rises);
  return parts
    .filter((part) => isGrowing(part) && part.accessor !== undefined && !isOptional(part))
    .sort((a, b) => rank(b) - rank(a));
}

/** The code of a bound on a path of fields; undefined if no bound can read it. */
function boundOn(path: readonly string[], model: ModelInstance, limit: number): string | undefined {
  const [root = '', ...fields] = path;
  const overall = (measure: string) => `atMostOverall(${limit}, ${measure})`;
  if (model.kind === 'system')
    return model.isAsync ? undefined : overall(`(state) => ${expression('state', path)}`);
  if (root === MESSAGE) {
    const size = `${JSON.stringify(fields[0])} in message ? ${expression('Object(message)', fields)} : 0`;
    return overall(`(_, { inFlight }) => Math.max(0, ...inFlight.map(({ message }) => ${size}))`);
  }
  if (root === 'history') return overall(`(_, { history }) => ${expression(root, fields)}`);
  if (!Object.hasOwn(model.roles, root)) return undefined;
  return `atMost(${limit}, '${root}', (me) => ${expression('me', fields)})`;
}

/** The code that follows a path of fields, in which `[]` takes the maximum over a collection. */
function expression(start: string, [field, ...rest]: readonly string[]): string {
  if (field === undefined) return start;
  if (field === '[]')
    return `Math.max(0, ...Array.from(${start}.values(), (x) => ${expression('x', rest)}))`;
  const access = /^[a-z_]\w*$/i.test(field) ? `.${field}` : `[${JSON.stringify(field)}]`;
  return expression(start + access, rest);
}
