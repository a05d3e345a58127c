import type { Finding } from '../../../language/findings/finding.ts';
import type { Configuration } from '../../../language/spec/configuration.ts';
import { isObject } from '../../../language/validators.ts';
import type { SearchObserver } from '../detector.ts';
import { wrapCallsOfProperties } from '../properties/wrap-calls.ts';

/**
 * Warns about side effects of the network option `ignored: 'kept'`: ignored messages stay in flight forever, where properties and bounds
 * count them.
 */
export function watchKeptMessages(scope: Configuration): SearchObserver | undefined {
  if (scope.environment.ignored !== 'kept') return undefined;
  /** The properties that read the messages in flight. */
  const readers = new Set<string>();

  /** Wraps the world, or the object that contains it, to record whether a property reads `inFlight`. */
  function watch(property: string, context: unknown): unknown {
    if (!isObject(context)) return context;
    return new Proxy(context, {
      get: (target, name) => {
        if (name === 'inFlight') readers.add(property);
        const value: unknown = Reflect.get(target, name);
        return name === 'world' ? watch(property, value) : value;
      },
    });
  }

  return {
    instrument: wrapCallsOfProperties((property, fn, args) =>
      // The watched world has the type of the original.
      fn(...args.slice(0, -1), watch(property, args.at(-1)) as never),
    ),
    conclude: ({ prunedCounts }) => [
      ...Array.from(readers, keptInProperty),
      ...scope.bounds.flatMap(({ name, measure }, index) =>
        measure.type === 'in-flight' && (prunedCounts[index] ?? 0) > 0 ? filledBound(name) : [],
      ),
    ],
  };
}

const keptInProperty = (property: string): Finding => ({
  code: 'kept-messages-in-property',
  subject: property,
  property,
  seen: `"${property}" reads inFlight in a spec with ignored: 'kept'.`,
  why: 'Ignored messages count as in flight forever.',
  remedy: "Check the property without ignored: 'kept' as well.",
});

const filledBound = (name: string): Finding => ({
  code: 'kept-messages-fill-bound',
  subject: name,
  seen: `The bound "${name}" pruned transitions.`,
  why: "With ignored: 'kept', ignored messages count towards it forever and can crowd out new ones.",
  remedy: "Replace the bound with equalMessages: 'merged'.",
});
