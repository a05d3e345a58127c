// State machines over Sets, Maps and Lists, which the engine may split into one slot for each key.
import { List, Map, Set } from 'immutable';
import {
  atMostOverall,
  behaviour,
  forEach,
  type Spec,
  spec,
  system,
} from '../../../../checker/index.ts';
import type { SystemSubject } from '../../../../checker/language/model/subject.ts';
import type { Action } from '../../../../checker/language/model/system.ts';
import { safetyProperties, type TinyModel } from '../properties.ts';
import { allOf, asActions, type RandomSource, times } from '../random-source.ts';

interface State {
  readonly s: Set<number>;
  readonly t: Set<number>;
  readonly map: Map<number, number>;
  readonly list: List<number>;
  readonly n: number;
}

type Subject = SystemSubject<State>;
type Change = (state: State) => Partial<State>;

function atomOf({ below, pick }: RandomSource, keys: number): (state: State) => boolean {
  const [set, key, n] = [pick('s', 't'), below(keys), below(3)];
  return pick<(state: State) => boolean>(
    (state) => state[set].has(key),
    (state) => state[set].has(key),
    (state) => !state[set].has(key),
    (state) => state[set].size === n,
    (state) => !state[set].isEmpty(),
    (state) => state[set].some((member) => member > key),
    (state) => state[set].every((member) => member !== key),
    (state) => state[set].count((member) => member !== key) === n,
    (state) => state[set].filter((member) => member >= key).size === n,
    (state) => state[set].find((member) => member === key) !== undefined,
    (state) => state[set].max() === key,
    ({ s, t }) => s.isSubset(t),
    ({ s, t }) => s.equals(t),
    ({ map }) => map.get(key, 0) === n,
    ({ map }) => map.has(key),
    ({ map }) => map.size === n,
    ({ map }) => map.includes(n),
    ({ map }) => map.some((value, at) => value > at),
    ({ list }) => list.size === n,
    ({ list }) => list.last() === key,
    ({ list }) => list.get(1) === key,
    (state) => state.n === n,
    (state) => state.n === n,
  );
}

function changeOf({ below, pick }: RandomSource, keys: number): Change {
  const [set, key, n] = [pick('s', 's', 't'), below(keys), below(3)];
  const add: Change = (state) => ({ [set]: state[set].add(key) });
  return pick<Change>(
    ...times(7, () => add),
    (state) => ({ [set]: state[set].remove(key) }),
    (state) => ({ [set]: state[set].add(state.n) }),
    (state) => ({ [set]: state[set].add(key).remove(n) }),
    (state) => ({ [set]: state[set].clear() }),
    (state) => ({ [set]: state[set].filter((member) => member !== key) }),
    (state) => ({ [set]: state[set].union([key, n]) }),
    ({ s, t }) => ({ s: s.union(t) }),
    ({ s, t }) => ({ s: s.subtract(t) }),
    ({ s }) => ({ t: s }),
    () => ({ [set]: Set([key]) }),
    ({ map }) => ({ map: map.set(key, n) }),
    ({ map }) => ({ map: map.update(key, 0, (value) => Math.min(2, value + 1)) }),
    ({ map }) => ({ map: map.remove(key) }),
    ({ list }) => ({ list: list.size < 2 ? list.push(key) : list }),
    ({ list }) => ({ list: list.size > 0 ? list.set(0, n) : list }),
    ({ list }) => ({ list: n === 0 ? list.pop() : list.shift() }),
    () => ({ n }),
    () => ({ n }),
    (state) => ({ n: Math.min(2, state[set].size) }),
  );
}

/** @param waits whether the action waits for `n`, so that its keys appear only after the memo tables have entries */
function actionOf(random: RandomSource, keys: number, waits: boolean): Action<State> {
  const guard = allOf(random.pick(0, 0, 0, 1, 1, 2), () => atomOf(random, keys));
  const isEnabled = (state: State) => (!waits || state.n > 0) && guard(state, undefined);
  const first = changeOf(random, keys);
  const second: Change = random.oneIn(3) ? changeOf(random, keys) : () => ({});
  if (!random.oneIn(7)) return (state) => isEnabled(state) && { ...second(state), ...first(state) };
  return forEach(
    ({ s }: State) => s,
    (state, member) => isEnabled(state) && { ...second(state), t: state.t.add(member) },
  );
}

export function collections(random: RandomSource): Spec {
  const { below, oneIn, pick } = random;
  const [keys, waits] = [3 + below(3), oneIn(2)];
  const actions = times(4 + below(4), () => actionOf(random, keys, waits));
  if (waits) actions.unshift(({ n }) => n === 0 && [{ n: 1 }, { n: 2 }]);
  const first: State = { s: Set(oneIn(2) ? [] : [0]), t: Set(), map: Map(), list: List(), n: 0 };
  const initial = oneIn(6) ? [first, { ...first, t: Set([2]) }] : [first];
  const model = system({
    name: 'collections',
    define: () => behaviour(initial, asActions(actions)),
  });
  const measure = pick<(state: State) => number>(
    ({ s }) => s.size,
    ({ t }) => t.size,
    ({ s, map, n }) => (n > 0 ? s.size + map.size : 0),
  );
  const bounds = oneIn(2) ? { size: atMostOverall<Subject>(1 + below(2), measure) } : {};
  const atom = () => atomOf(random, keys);
  const tiny: TinyModel<Subject> = {
    atom,
    stateAtom: atom,
    specWith: (properties) =>
      spec<Subject, unknown, string>(model, { about: 'small collections', properties, bounds }),
  };
  return tiny.specWith(safetyProperties(random, tiny));
}
