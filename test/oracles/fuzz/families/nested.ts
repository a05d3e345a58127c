// State machines whose collections lie in plain objects, which the engine may divide into their fields. Most have a symmetry.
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

interface Store {
  readonly seen: Set<ProcessId>;
  readonly log: List<ProcessId>;
  readonly mark?: number | undefined;
  readonly note?: number | undefined;
}

interface Net {
  readonly sent: Set<ProcessId>;
  readonly at: Map<ProcessId, number>;
  readonly n: number;
  readonly store: Store;
}

interface State {
  readonly net: Net;
  /** Its fields have the same names as those of the other store. */
  readonly backup: Store | null;
  readonly owner: ProcessId | null;
}

type Subject = SystemSubject<State>;
type Change = (state: State, self: ProcessId) => Partial<State>;

function conditionOf({ below, pick }: RandomSource): Condition<State, ProcessId> {
  const value = below(3);
  return pick<Condition<State, ProcessId>>(
    ({ net }, self) => net.sent.has(self),
    ({ net }, self) => !net.sent.has(self),
    ({ net }, self) => net.sent.some((id) => id !== self),
    ({ net }) => net.sent.size === value,
    ({ net }, self) => net.at.get(self) === value,
    ({ net }) => net.n === value,
    ({ net }, self) => net.store.seen.has(self),
    ({ net: { sent, store } }) => sent.every((id) => store.seen.has(id)),
    ({ net }, self) => net.store.log.first() === self,
    ({ net }) => net.store.mark === value,
    ({ net }) => 'note' in net.store,
    ({ net }) => Object.keys(net.store).length === 3,
    ({ backup }, self) => backup?.seen.has(self) === true,
    ({ owner }, self) => owner === self,
  );
}

const withStore = (net: Net, changes: Partial<Store>): Partial<State> => ({
  net: { ...net, store: { ...net.store, ...changes } },
});

function changeOf({ below, pick }: RandomSource): Change {
  const value = 1 + below(2);
  return pick<Change>(
    ({ net }, self) => ({ net: { ...net, sent: net.sent.add(self) } }),
    ({ net }, self) => ({ net: { ...net, sent: net.sent.add(self) } }),
    ({ net }, self) => ({ net: { ...net, sent: net.sent.remove(self) } }),
    ({ net }, self) => ({ net: { ...net, at: net.at.set(self, value) } }),
    ({ net: { store, at, sent } }) => ({ net: { store, n: value, at, sent } }),
    ({ net }) => ({ net: Object.freeze(net) }),
    ({ net }) => ({ net: { ...net, sent: net.store.seen } }),
    ({ net }, self) => withStore(net, { seen: net.store.seen.add(self) }),
    ({ net }) => withStore(net, { seen: net.sent }),
    ({ net }, self) => withStore(net, { log: List([self]) }),
    ({ net }) => withStore(net, { mark: value }),
    // These three change the shape of the store.
    ({ net }) => withStore(net, { note: value }),
    ({ net }) => ({ net: { ...net, store: { seen: net.store.seen, log: net.store.log } } }),
    ({ net }) => ({ net: { ...net, store: { seen: net.sent, log: List(), note: value } } }),
    ({ net }) => ({ backup: net.store }),
    ({ net, backup }) => ({ net: { ...net, store: backup ?? net.store } }),
    () => ({ backup: null }),
    (_, self) => ({ owner: self }),
  );
}

export function nested(random: RandomSource): Spec {
  const { below, oneIn, pick } = random;
  const ids = processes('p', pick(2, 2, 3));
  const actions = times(3 + below(2), (index) => {
    const guard = allOf(index === 0 ? 0 : pick(0, 0, 1, 1), () => conditionOf(random));
    const change = changeOf(random);
    const members = pick<(state: State) => Set<ProcessId>>(
      ({ net }) => net.sent,
      ({ net }) => net.store.seen,
      ({ net }) => (net.n === 0 ? net.store.seen : net.sent),
    );
    return forEach<State, ProcessId>(
      index > 0 && oneIn(4) ? members : ids,
      (state, self) => guard(state, self) && change(state, self),
    );
  });
  const atom = (): ((state: State) => boolean) => {
    const holds = conditionOf(random);
    return oneIn(3)
      ? (state) => ids.every((id) => holds(state, id))
      : (state) => ids.some((id) => holds(state, id));
  };
  const store: Store = { seen: Set(), log: List(), mark: 0 };
  const first: State = {
    net: { sent: Set(), at: Map(ids.map((id) => [id, 0])), n: 0, store },
    backup: oneIn(2) ? store : null,
    owner: null,
  };
  const initial = oneIn(6) ? [first, { ...first, ...withStore(first.net, { note: 0 }) }] : [first];
  const options = oneIn(3) ? {} : { symmetric: [ids] };
  const model = system({
    name: 'nested',
    define: () => behaviour(initial, asActions(actions), options),
  });
  const size = ({ net }: State) => net.sent.size + net.store.seen.size;
  const bounds = oneIn(3) ? { size: atMostOverall<Subject>(2, size) } : {};
  const tiny: TinyModel<Subject> = {
    atom,
    stateAtom: atom,
    specWith: (properties) =>
      spec<Subject, unknown, string>(model, { about: 'nested collections', properties, bounds }),
  };
  return tiny.specWith(safetyProperties(random, tiny));
}
