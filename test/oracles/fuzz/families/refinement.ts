// State machines and protocols that are mapped to abstract systems of two flags, which allow most steps but not all.
import { behaviour, refines, type Spec, system } from '../../../../checker/index.ts';
import type { Subject } from '../../../../checker/language/model/subject.ts';
import { type Properties, safetyProperties, type TinyModel } from '../properties.ts';
import { reactingRoles } from '../protocol-roles.ts';
import { allOf, asActions, type RandomSource, times } from '../random-source.ts';
import { numberMachine } from './numbers.ts';
import { tinyProtocol } from './protocols.ts';

interface Flags {
  readonly p: boolean;
  readonly q: boolean;
}

const ALL: readonly Flags[] = [false, true].flatMap((p) => [false, true].map((q) => ({ p, q })));

function abstractSystem({ oneIn, pick }: RandomSource) {
  const flips = pick<readonly (keyof Flags)[][]>([['p'], ['q']], [['p'], ['q'], ['p', 'q']]);
  const actions = flips.map((flags) => {
    const blocked = oneIn(2) ? pick(...ALL) : undefined;
    return (state: Flags) =>
      !(state.p === blocked?.p && state.q === blocked.q) &&
      Object.fromEntries(flags.map((flag) => [flag, !state[flag]]));
  });
  const initial = oneIn(4) ? ALL.slice(0, 2) : ALL;
  return system({ name: 'flags', define: () => behaviour<Flags>(initial, asActions(actions)) });
}

export const refinementProperties = <S extends Subject>(
  random: RandomSource,
  model: TinyModel<S>,
): Properties<S> =>
  times(4, (index) => {
    const [p, q] = [allOf(1 + random.below(2), model.atom), model.atom()];
    return refines<S, unknown, Flags, unknown>(`refinement ${index}`, abstractSystem(random), {
      map: (state, world) => ({ p: p(state, world), q: q(state, world) }),
    });
  });

function refining<S extends Subject>(random: RandomSource, model: TinyModel<S>): Spec {
  const refinements = refinementProperties(random, model);
  return model.specWith([...safetyProperties(random, model, 2), ...refinements]);
}

export const refinement = (random: RandomSource): Spec =>
  random.oneIn(3)
    ? refining(random, tinyProtocol(random, reactingRoles))
    : refining(random, numberMachine(random, random.oneIn(2)));
