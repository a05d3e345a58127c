// State machines over a few small numbers. They are the cheapest models, and exercise read sets, grouping and the property filter.
import { atMostOverall, behaviour, type Spec, spec, system } from '../../../../checker/index.ts';
import type { SystemSubject } from '../../../../checker/language/model/subject.ts';
import { safetyProperties, type TinyModel } from '../properties.ts';
import { allOf, asActions, type RandomSource, times } from '../random-source.ts';

type State = Readonly<Record<string, number>>;

export interface NumberMachine extends TinyModel<SystemSubject<State>> {
  readonly actions: readonly string[];
}

/** @param isCyclic whether actions often reset a field, so that states recur */
export function numberMachine(
  { below, oneIn, pick }: RandomSource,
  isCyclic = false,
): NumberMachine {
  // A state with more than eight fields has narrow slots.
  const names = [...'abcdefghijkl'].slice(0, pick(6, 6, 12));
  const first = below(names.length);
  const used = times(
    isCyclic ? 2 + below(3) : 3 + below(4),
    (at) => names[(first + 5 * at) % names.length]!,
  );
  const equality = (value: number) => {
    const field = pick(...used);
    return (state: State) => state[field] === value;
  };
  const change = (): ((state: State) => State) => {
    const [target, source, value] = [
      pick(...used),
      pick(...used),
      isCyclic ? below(3) : 1 + below(2),
    ];
    return oneIn(4)
      ? (state) => ({ [target]: (state[source]! + 1) % 3 })
      : () => ({ [target]: value });
  };
  const actions = asActions(
    times(4 + below(4), () => {
      const guard = allOf(pick(0, 0, 1, 1, 2), () => equality(below(2) * below(3)));
      const [one, other] = [change(), change()];
      const act = pick<(state: State) => State | State[]>(
        one,
        one,
        one,
        one,
        (state) => [one(state), other(state)],
        (state) => ({ ...one(state), ...other(state) }),
      );
      return (state: State) => guard(state, undefined) && act(state);
    }),
  );
  const zeroes = Object.fromEntries(names.map((name) => [name, 0]));
  const initial = oneIn(6) ? [zeroes, { ...zeroes, [pick(...used)]: 1 }] : [zeroes];
  const model = system({ name: 'numbers', define: () => behaviour<State>(initial, actions) });
  const bound = () => {
    const [one, other] = [pick(...used), pick(...used)];
    return atMostOverall<SystemSubject<State>>(2, (state) =>
      state[one] ? state[one] + state[other]! : 0,
    );
  };
  const bounds = Object.fromEntries(times(pick(0, 0, 0, 0, 1, 2), (at) => [`sum${at}`, bound()]));
  const atom = () => equality(isCyclic ? below(3) : 1 + below(2));
  return {
    actions: Object.keys(actions),
    atom,
    stateAtom: atom,
    specWith: (properties) => spec(model, { about: 'a few small numbers', properties, bounds }),
  };
}

export function numbers(random: RandomSource): Spec {
  const model = numberMachine(random);
  return model.specWith(safetyProperties(random, model, 16));
}
