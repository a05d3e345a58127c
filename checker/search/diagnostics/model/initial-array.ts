import type { Finding } from '../../../language/findings/finding.ts';
import { Step, toAlternatives } from '../../../language/model/effects.ts';
import { type DiagnosticEvidence, mergeEvidence, reportUnless } from '../../engine/evidence.ts';
import { functionLocation } from '../../reflection/function-location.ts';

/** Warns if `initial` returns an array that seems to be meant as several initial states, because no step of its role returns an array. */
export class InitialArrays {
  /** The roles that start with an array, with whether each new state that their steps returned was one too. */
  readonly #roles = new Map<
    string,
    { readonly initial: object; readonly areArrays: Set<boolean> }
  >();

  recordInitial(role: string, initial: object, outcome: unknown): void {
    const isArray = Array.isArray(outcome) && outcome.length > 0 && !(outcome[0] instanceof Step);
    if (isArray && !this.#roles.has(role)) this.#roles.set(role, { initial, areArrays: new Set() });
  }

  recordSteps(role: string, before: unknown, outcome: unknown): void {
    const entry = this.#roles.get(role);
    if (entry === undefined) return;
    for (const step of toAlternatives(outcome))
      if (step instanceof Step && step.next !== before)
        entry.areArrays.add(Array.isArray(step.next));
  }

  evidence(): DiagnosticEvidence {
    return mergeEvidence(
      Array.from(this.#roles, ([role, { initial, areArrays }]) =>
        areArrays.size === 0 ? {} : reportUnless(areArrays.has(true), initialArray(role, initial)),
      ),
    );
  }
}

const initialArray = (role: string, initial: object): Finding => ({
  code: 'initial-array',
  subject: role,
  location: functionLocation(initial),
  seen: `initial of role ${role} returns an array, but its steps return other kinds of state.`,
  why: 'The whole array is taken for one local state.',
  remedy:
    'For several initial states, return [step(…), step(…)]. If the array is the state, return step([…]).',
  explainsOthers: true,
});
