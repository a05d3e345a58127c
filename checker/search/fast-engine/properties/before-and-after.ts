/**
 * Presents a state and its successor as a single input, so that a property over steps can be memoised like one over states: by the
 * components (interned parts of a state) that it reads.
 */

import { activeCloner } from '../memo/call-context.ts';
import { type Components, type Reader, RenumberedReader } from '../memo/components.ts';
import type { TransformedStates } from '../reduction/symmetry-check.ts';

/** The consecutive components for which one object of the model stands. */
type Span = readonly [first: number, count: number];

/**
 * Interleaves the components of a state (even indices) and its successor (odd indices), whose vectors are adjacent. After them comes one
 * component for each span, which is 1 if the step leaves the span unchanged, and otherwise 0.
 */
export class BeforeAndAfter implements Components {
  readonly keyCounter: Components['keyCounter'];
  readonly #components: Components;
  readonly #width: number;
  /** A state has at most two components for each slot. */
  readonly #firstSpan: number;
  readonly #spans: Span[] = [];

  constructor(components: Components, width: number) {
    this.keyCounter = components.keyCounter;
    this.#components = components;
    this.#width = width;
    this.#firstSpan = 4 * width;
  }

  idOf(vectors: Int32Array, index: number, component: number): number {
    const components = this.#components;
    if (component < this.#firstSpan)
      return components.idOf(vectors, index + (component % 2) * this.#width, component >> 1);
    const [first, count] = this.#spans[component - this.#firstSpan]!;
    for (let part = first; part < first + count; part++)
      if (
        components.idOf(vectors, index, part) !==
        components.idOf(vectors, index + this.#width, part)
      )
        return 0;
    return 1;
  }

  fieldOf(id: number, field: number): number {
    return this.#components.fieldOf(id, field);
  }

  storeField(id: number, field: number): void {
    this.#components.storeField(id, field);
  }

  /**
   * The readers of the two states, for one call of a predicate. As in the reference semantics, a part that the step leaves unchanged is the
   * same object in both. A purity test keeps the two apart, and so rejects a predicate whose result depends on their identity.
   */
  readers(reader: Reader): readonly [before: Reader, after: Reader] {
    const objects: Map<string, unknown>[] = [new Map(), new Map()];
    const objectOf = <Value>(side: number, name: string, span: Span, make: () => Value): Value => {
      if (activeCloner.value !== undefined) return make();
      const unchanged = this.#componentOf(span);
      const key = name + unchanged;
      const counterpart = objects[1 - side]!.get(key);
      // The objects of one name and span have the same type.
      const value =
        counterpart !== undefined && reader.read(unchanged) === 1 ? (counterpart as Value) : make();
      if (typeof value === 'object') objects[side]!.set(key, value);
      return value;
    };
    return [new SideOfStep(reader, 0, objectOf), new SideOfStep(reader, 1, objectOf)];
  }

  /** Applies a transformation to a state and its successor together. */
  transformed(states: TransformedStates): TransformedStates {
    const { width } = states;
    return {
      transforms: states.transforms,
      sampleOf: states.sampleOf,
      inEach: states.inEach && this.transformed(states.inEach),
      components: this,
      width: 2 * width,
      imageOf: (both, transform, into) => {
        states.imageOf(both, transform, into.subarray(0, width));
        states.imageOf(both.subarray(width), transform, into.subarray(width));
      },
      sourceOf: (transform, component) => {
        if (component < this.#firstSpan)
          return 2 * states.sourceOf(transform, component >> 1) + (component % 2);
        const [first, count] = this.#spans[component - this.#firstSpan]!;
        // A transformation moves the components of a longer span only among themselves.
        return count > 1 ? component : this.#componentOf([states.sourceOf(transform, first), 1]);
      },
      describe: (both) =>
        `${states.describe(both.subarray(0, width))} then ${states.describe(both.subarray(width))}`,
    };
  }

  #componentOf(span: Span): number {
    const index = this.#spans.findIndex(([first, count]) => first === span[0] && count === span[1]);
    return this.#firstSpan + (index < 0 ? this.#spans.push(span) - 1 : index);
  }
}

type ObjectOf = <Value>(side: number, name: string, span: Span, make: () => Value) => Value;

class SideOfStep extends RenumberedReader {
  readonly #side: number;
  readonly #objectOf: ObjectOf;

  constructor(reader: Reader, side: number, objectOf: ObjectOf) {
    super(reader, side, 2);
    this.#side = side;
    this.#objectOf = objectOf;
  }

  override objectOf<Value>(name: string, first: number, count: number, make: () => Value): Value {
    return this.#objectOf(this.#side, name, [first, count], make);
  }
}
