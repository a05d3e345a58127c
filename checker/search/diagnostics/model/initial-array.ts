import type { Finding } from '../../../language/findings/finding.ts';
import { Step, toAlternatives } from '../../../language/model/effects.ts';
import { mergeEvidence, reportUnless } from '../../engine/evidence.ts';
import { functionLocation } from '../../reflection/function-location.ts';
import type { SearchObserver } from '../detector.ts';

/** Warns if `initial` returns an array that seems to be meant as several initial states, because no step of its role returns an array. */
export function watchInitialArrays(): SearchObserver {
  /** The roles that start with an array, with whether each new state that their steps returned was one too. */
  const roles = new Map<string, { readonly initial: object; readonly areArrays: Set<boolean> }>();
  return {
    listenTo({ name, role, fn }) {
      if (name === `${role} initial`)
        return (_, start) => {
          const isArray = Array.isArray(start) && start.length > 0 && !(start[0] instanceof Step);
          if (isArray && !roles.has(role)) roles.set(role, { initial: fn, areArrays: new Set() });
        };
      return (args, outcome) => {
        const kinds = roles.get(role)?.areArrays;
        if (kinds === undefined) return;
        for (const step of toAlternatives(outcome))
          if (step instanceof Step && step.next !== args[0]) kinds.add(Array.isArray(step.next));
      };
    },
    conclude() {
      const evidence = Array.from(roles, ([role, { initial, areArrays }]) =>
        areArrays.size === 0 ? {} : reportUnless(areArrays.has(true), initialArray(role, initial)),
      );
      return mergeEvidence(evidence);
    },
  };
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
