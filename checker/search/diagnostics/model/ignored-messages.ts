import type { Finding } from '../../../language/findings/finding.ts';
import type { Configuration } from '../../../language/spec/configuration.ts';
import { isObject } from '../../../language/validators.ts';

/**
 * Warns about side effects of the network option `ignored: 'kept'`: ignored messages stay in flight forever, where properties and bounds
 * count them.
 */
export class IgnoredMessageMonitor {
  /** The properties that read the messages in flight. */
  readonly #readers = new Set<string>();

  /** Wraps the world, or the object that contains it, to record whether a property reads `inFlight`. */
  watch(property: string, context: unknown): unknown {
    if (!isObject(context)) return context;
    return new Proxy(context, {
      get: (target, name) => {
        if (name === 'inFlight') this.#readers.add(property);
        const value: unknown = Reflect.get(target, name);
        return name === 'world' ? this.watch(property, value) : value;
      },
    });
  }

  /** @param pruned the number of transitions that each bound pruned */
  findings({ environment, bounds }: Configuration, pruned: ArrayLike<number>): readonly Finding[] {
    if (environment.ignored !== 'kept') return [];
    const exceeded = bounds.filter(
      ({ measure }, index) => measure.type === 'in-flight' && (pruned[index] ?? 0) > 0,
    );
    return [
      ...Array.from(
        this.#readers,
        (property): Finding => ({
          code: 'kept-messages-in-property',
          subject: property,
          property,
          seen: `"${property}" reads inFlight in a spec with ignored: 'kept'.`,
          why: 'Ignored messages count as in flight forever.',
          remedy: "Check the property without ignored: 'kept' as well.",
        }),
      ),
      ...exceeded.map(
        ({ name }): Finding => ({
          code: 'kept-messages-fill-bound',
          subject: name,
          seen: `The bound "${name}" pruned transitions.`,
          why: "With ignored: 'kept', ignored messages count towards it forever and can crowd out new ones.",
          remedy: "Replace the bound with equalMessages: 'merged'.",
        }),
      ),
    ];
  }
}
