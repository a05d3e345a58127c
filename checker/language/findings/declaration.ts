import type { SourceLocation } from './source-location.ts';
import { callerLocation } from './stack.ts';

/** Captures where in the user's source a spec or a property is declared, so that warnings and CI annotations can point there. */
export class Declaration {
  // A private field keeps the function out of the inspection of a model's functions.
  readonly #locate = callerLocation();

  get location(): SourceLocation | undefined {
    return this.#locate();
  }
}
