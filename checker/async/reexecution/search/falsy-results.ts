/** Finds an `atEnd` that seems to return a condition, but whose falsy results pass, because only `false` fails. */

import { getOrCreate } from '../../../language/collections.ts';
import type { Finding } from '../../../language/findings/finding.ts';
import { Because } from '../../../language/property/because.ts';
import { valueText } from '../serialise.ts';

/** The results of each `atEnd` in one search. One that is always falsy, such as a count of deleted rows, is no condition. */
export class FalsyResults {
  readonly #truthy = new Set<string>();
  readonly #falsy = new Map<string, string>();

  note(property: string, result: unknown): void {
    if (result === undefined || result === false || result instanceof Because) return;
    if (result) this.#truthy.add(property);
    else getOrCreate(this.#falsy, property, () => valueText(result));
  }

  findings(): readonly Finding[] {
    return [...this.#falsy]
      .filter(([property]) => this.#truthy.has(property))
      .map(([property, result]) => ({
        code: 'falsy-result-passes',
        subject: property,
        property,
        seen: `atEnd "${property}" returned a truthy value in one execution, and ${result} in another.`,
        why: 'Both pass, because only false, because(…) and an exception violate the property.',
        remedy:
          'Return a boolean, such as count > 0. If the value is no condition, return nothing.',
      }));
  }
}
