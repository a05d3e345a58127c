// State machines over two or three interchangeable process ids.
import { List, Map, Set } from 'immutable';
import {
  atMostOverall,
  behaviour,
  forEach,
  type ProcessId,
  processes,
  type Spec,
  spec,
  system,
} from '../../../../checker/index.ts';
import type { SystemSubject } from '../../../../checker/language/model/subject.ts';
import { safetyProperties, type TinyModel } from '../properties.ts';
import { allOf, asActions, type Condition, type RandomSource, times } from '../random-source.ts';

interface State {
  readonly at: Map<ProcessId, number>;
  readonly choice: Map<ProcessId, ProcessId | null>;
  readonly s: Set<ProcessId>;
  readonly t: Set<ProcessId>;
  readonly links: Set<List<ProcessId>>;
  readonly queue: List<ProcessId>;
  readonly owner: ProcessId | null;
  readonly n: number;
}

type Subject = SystemSubject<State>;
type Change = (state: State, self: ProcessId) => Partial<State>;

function conditionOf({ below, pick }: RandomSource): Condition<State, ProcessId> {
  const [value, set] = [below(3), pick('s', 't')];
  return pick<Condition<State, ProcessId>>(
    ({ at }, self) => at.get(self) === value,
    ({ at }, self) => at.get(self) === value,
    ({ at }) => at.count((one) => one > 0) === value,
    ({ at }, self) => at.some((one, id) => id !== self && one === value),
    ({ at }) => at.every((one) => one !== value),
    ({ choice }, self) => choice.includes(self),
    (state, self) => state[set].has(self),
    (state, self) => !state[set].has(self),
    (state) => state[set].size === value,
    ({ owner }, self) => owner === self,
    ({ owner }) => owner === null,
    ({ n }) => n === value,
    ({ owner, links }, self) => owner !== null && links.has(List([owner, self])),
    ({ queue }, self) => queue.first() === self,
  );
}

function changeOf({ below, pick }: RandomSource): Change {
  const [value, set] = [1 + below(2), pick('s', 't')];
  return pick<Change>(
    ({ at }, self) => ({ at: at.set(self, value) }),
    ({ at }, self) => ({ at: at.update(self, 0, (one) => (one + 1) % (value + 1)) }),
    ({ at }, self) => ({ at: at.map((one, id) => (id === self ? one : 0)) }),
    ({ choice, owner }, self) => ({ choice: choice.set(self, owner) }),
    (state, self) => ({ [set]: state[set].add(self) }),
    (state, self) => ({ [set]: state[set].remove(self) }),
    (_, self) => ({ owner: self }),
    (_, self) => ({ owner: self }),
    () => ({ n: value }),
    ({ owner, links }, self) => ({
      links:
        owner === null || owner === self || links.size > 2 ? links : links.add(List([owner, self])),
    }),
    ({ queue }, self) => ({ queue: queue.size < 2 ? queue.push(self) : queue }),
    ({ t }) => ({ s: t }),
  );
}

export function symmetric(random: RandomSource): Spec {
  const { below, oneIn, pick } = random;
  const ids = processes('p', 2 + below(2));
  const actions = times(2 + below(2), (index) => {
    const guard = allOf(index === 0 ? 0 : pick(0, 1, 1, 2), () => conditionOf(random));
    const first = changeOf(random);
    const second: Change = oneIn(2) ? changeOf(random) : () => ({});
    return forEach<State, ProcessId>(
      oneIn(6) ? ({ s }) => s : ids,
      (state, self) => guard(state, self) && { ...first(state, self), ...second(state, self) },
    );
  });
  const atom = (): ((state: State) => boolean) => {
    const holds = allOf(1 + below(2), () => conditionOf(random));
    return oneIn(3)
      ? (state) => ids.every((id) => holds(state, id))
      : (state) => ids.some((id) => holds(state, id));
  };
  const initial: State = {
    at: Map(ids.map((id) => [id, 0])),
    choice: Map(ids.map((id) => [id, null])),
    s: Set(),
    t: Set(),
    links: Set(),
    queue: List(),
    owner: null,
    n: 0,
  };
  const model = system({
    name: 'symmetric',
    define: () => behaviour(initial, asActions(actions), { symmetric: [ids] }),
  });
  const isCounted = atom();
  const size = (state: State) =>
    state.s.size > 0 && isCounted(state) ? state.s.size + state.t.size : 0;
  const bounds = oneIn(3) ? { size: atMostOverall<Subject>(1, size) } : {};
  const tiny: TinyModel<Subject> = {
    atom,
    stateAtom: atom,
    specWith: (properties) =>
      spec<Subject, unknown, string>(model, { about: 'interchangeable ids', properties, bounds }),
  };
  return tiny.specWith(safetyProperties(random, tiny));
}
