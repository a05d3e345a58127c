import { getOrCreate } from '../../../../language/collections.ts';
import type { Fairness } from '../../../../language/property/fairness.ts';
import { type Json, stringifyJson } from '../../../../language/values/canonical.ts';
import { canonicalKey } from '../../../../language/values/canonical-key.ts';
import type { FairnessConstraints } from '../../../liveness/graph.ts';
import type { FairTerms } from '../../../semantics/fairness-class.ts';
import type { CompiledModel } from '../../compiled-model.ts';
import { termJson } from '../../reduction/symmetry/fairness-terms.ts';
import { permutedKey } from '../../reduction/symmetry/rename.ts';
import type { Symmetry } from '../../reduction/symmetry/symmetry.ts';

/** Like `fairClasses`, but adds all images of the classes, and says how permutations act on them. The fairness must be symmetric. */
export function permutedClasses(
  compiled: CompiledModel,
  fairness: readonly Fairness[],
  fairTerms: FairTerms,
): FairnessConstraints {
  const { labels, protocol } = compiled;
  const classes = new ClassOrbits(compiled.symmetry!);
  const classesOf: (readonly number[])[] = [];
  const known = new Map<string, number>();
  for (let label = 0; ; label++) {
    const transition = labels.transitionOf(label);
    if (transition === undefined) return { ...classes.constraints, classesOf };
    classesOf[label] = fairness.flatMap(({ strength, terms }, assumption) =>
      terms.flatMap((term, number) => {
        const match = fairTerms.classOf(term, transition, labels.choices.get(label));
        if (match === undefined) return [];
        const message = match.isSingleMessage ? compiled.messageOf(label) : undefined;
        return getOrCreate(known, `${assumption} ${number} ${match.key} ${message?.id}`, () => {
          // Different messages can be formatted identically, so their canonical keys tell them apart.
          const content = message && canonicalKey(protocol!.values.messages.valueOf(message.id));
          const about = stringifyJson([strength, termJson(term), match.subject]);
          const description: Json = JSON.parse(`[${about},${content ?? null}]`);
          return classes.idOf(description, strength === 'strong', message?.positions ?? 0);
        });
      }),
    );
  }
}

/** Numbers fairness classes a whole orbit at a time, although no label need have some of them. */
class ClassOrbits {
  readonly #symmetry: Symmetry;
  readonly #ids = new Map<string, number>();
  readonly #strong: boolean[] = [];
  readonly #positions: number[] = [];
  /** Each class is the image of the first one of its orbit under a permutation. `images` has them all, by permutation. */
  readonly #origins: { readonly images: readonly number[]; readonly permutation: number }[] = [];

  constructor(symmetry: Symmetry) {
    this.#symmetry = symmetry;
  }

  /** @param description identifies the class, with its process ids marked and its fields sorted */
  idOf(description: Json, isStrong: boolean, positions: number): number {
    const known = this.#ids.get(this.#keyOf(description, 0));
    if (known !== undefined) return known;
    const images: number[] = [];
    for (const permutation of [0, ...this.#symmetry.samples])
      images[permutation] = getOrCreate(this.#ids, this.#keyOf(description, permutation), () => {
        this.#strong.push(isStrong);
        this.#positions.push(positions);
        return this.#origins.push({ images, permutation }) - 1;
      });
    return images[0]!;
  }

  #keyOf(description: Json, permutation: number): string {
    const { permutations } = this.#symmetry;
    const { domain } = permutations;
    return permutedKey(description, (name) => {
      const idIndex = domain.numberOf(name);
      return idIndex === undefined
        ? undefined
        : String(domain.idOf(permutations.to(permutation, idIndex)));
    });
  }

  get constraints(): Omit<FairnessConstraints, 'classesOf'> {
    const { permutations } = this.#symmetry;
    const compose = (outer: number, inner: number) => permutations.compose(outer, inner);
    return {
      strong: this.#strong,
      positions: this.#positions,
      symmetry: {
        compose,
        inverseOf: (permutation) => permutations.inverseOf(permutation),
        imageOf: (fairClass, permutation) => {
          // The classes that an automaton adds have no origin, and name no process.
          const origin = this.#origins[fairClass];
          return origin?.images[compose(permutation, origin.permutation)] ?? fairClass;
        },
      },
    };
  }
}
