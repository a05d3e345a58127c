/** Symmetric state machines that are full of cycles, with three to five processes. */

import { Map as ImmutableMap, List } from 'immutable';
import {
  action,
  anyStep,
  atMostOverall,
  behaviour,
  eventually,
  forEach,
  oneOf,
  type ProcessId,
  processes,
  refines,
  type Spec,
  type SubjectOf,
  spec,
  strong,
  system,
  weak,
} from '../../../../checker/index.ts';
import type { Properties } from '../properties.ts';
import { type RandomSource, times } from '../random-source.ts';
import {
  fairnessOf,
  livenessProperty,
  type Relation,
  type SymmetricModel,
  safetyProperty,
} from './properties.ts';

interface State {
  readonly at: ImmutableMap<ProcessId, number>;
  readonly owner: ProcessId | null;
  /** A member of a second symmetric set. */
  readonly guest: ProcessId | null;
  readonly isDone: boolean;
}

type Change = (state: State, self: ProcessId, other: ProcessId) => Partial<State>;

function relationOf({ below, pick }: RandomSource, size: number): Relation<State> {
  const value = below(size);
  return pick<Relation<State>>(
    ({ at }, self) => at.get(self) === value,
    ({ at }, self) => at.get(self) !== value,
    ({ at }, self, other) => at.get(self)! <= at.get(other)!,
    ({ at }, self) => at.every((one, id) => id === self || one !== value),
    ({ owner }, self) => owner === self,
    ({ owner }, self) => owner !== self,
    ({ owner }, self, other) => owner === self || owner === other || owner === null,
  );
}

function changeOf({ below, pick }: RandomSource, size: number): Change {
  const value = below(size);
  const advance: Change = ({ at }, self) => ({ at: at.set(self, (at.get(self)! + 1) % size) });
  return pick<Change>(
    ({ at }, self) => ({ at: at.set(self, value) }),
    advance,
    advance,
    ({ at }, self, other) => ({ at: at.set(self, at.get(other)!).set(other, at.get(self)!) }),
    (_, self) => ({ owner: self }),
    (_, __, other) => ({ owner: other }),
    () => ({ owner: null }),
  );
}

/** An action for each process, which chooses another one, or for each pair. */
function actionOf(random: RandomSource, ids: readonly ProcessId[], size: number) {
  const guard = random.oneIn(3) ? () => true : relationOf(random, size);
  const [first, second] = [
    changeOf(random, size),
    random.oneIn(2) ? changeOf(random, size) : undefined,
  ];
  const act = (state: State, self: ProcessId, other: ProcessId) =>
    self !== other && guard(state, self, other)
      ? [{ ...first(state, self, other), ...second?.(state, self, other) }]
      : [];
  const isOfPairs = ids.length < 5 && random.oneIn(3);
  const pairs = ids.flatMap((self) => ids.map((other) => List([self, other])));
  const forPairs = forEach(pairs, (state: State, pair) => act(state, pair.get(0)!, pair.get(1)!));
  const forOne = forEach(ids, (state: State, self) => ids.flatMap((id) => act(state, self, id)));
  return { isOfPairs, act: isOfPairs ? forPairs : forOne };
}

function machineOf(random: RandomSource, hasExit = false) {
  const { below, oneIn, pick } = random;
  const ids = processes('p', pick(3, 3, 4, 5));
  const guests = processes('g', ids.length < 5 && oneIn(4) ? 2 : 0);
  const size = ids.length === 5 ? 2 : pick(2, 3, 3);
  const drawn = times(2 + below(3), () => actionOf(random, ids, size));
  const mayExit = relationOf(random, size);
  const actions = {
    ...Object.fromEntries(drawn.map(({ act }, index) => [`a${index}`, act])),
    ...(guests.length > 0 && {
      visit: forEach(
        guests,
        ({ guest, owner }: State, self) =>
          (guest === null || owner === null) && { guest: guest === self ? null : self },
      ),
    }),
    ...(hasExit && {
      exit: forEach(
        ids,
        (state: State, self) =>
          ids.some((other) => other !== self && mayExit(state, self, other)) && { isDone: true },
      ),
    }),
  };
  const at = ImmutableMap(ids.map((id) => [id, 0]));
  const start: State = { at, owner: null, guest: null, isDone: false };
  const initial = oneIn(3)
    ? ids.map((id) => ({ ...start, owner: id, at: at.set(id, 1) }))
    : [start];
  const symmetric = guests.length > 0 ? [ids, guests] : [ids];
  const model = system({
    name: 'machine',
    define: () => behaviour(initial, actions, { symmetric }),
  });
  const own = drawn.flatMap(({ isOfPairs }, index) => (isOfPairs ? [] : `a${index}`));
  const stepsOfEach = ids.map((id) => oneOf(...own.map((name) => action(name, id))));
  const subject: SymmetricModel<SubjectOf<typeof model>> = {
    ids,
    relation: () => relationOf(random, size),
    terms: () => (own.length > 0 && oneIn(3) ? [stepsOfEach, anyStep] : Object.keys(actions)),
    allowsSteps: true,
  };
  return { model, subject, size };
}

export function machines(random: RandomSource): Spec {
  const { model, subject } = machineOf(random);
  const properties = [
    ...times(5, (index) => livenessProperty(random, `property ${index}`, subject)),
    safetyProperty(random, subject),
  ];
  const busy = atMostOverall<SubjectOf<typeof model>>(
    subject.ids.length - Number(random.oneIn(6)),
    ({ at }) => at.count((one) => one > 0),
  );
  return spec(model, { about: 'a machine', properties, bounds: { busy } });
}

/** A process may exit under some condition. Whether it must depends on whether that condition stays with it or moves between processes. */
export function exits(random: RandomSource): Spec {
  const { model, subject } = machineOf(random, true);
  const properties = times(4, (index) => {
    const others = subject.terms().filter((term) => term !== 'exit' && random.oneIn(2));
    const fairness = [random.pick(weak, weak, strong)('exit'), ...fairnessOf(random, others)];
    return eventually<SubjectOf<typeof model>>(`property ${index}`, ({ isDone }) => isDone, {
      fairness,
    });
  });
  return spec(model, { about: 'a machine with an exit', properties });
}

/** An abstract system with a flag for each process, in an array. A few treat the first process specially. */
function flagsOf({ below, oneIn }: RandomSource, count: number) {
  type Flags = { readonly flags: List<boolean> };
  const [limit, isSpecial, swaps] = [1 + below(count + 1), oneIn(12), oneIn(2)];
  const slots = times(count, (slot) => slot);
  const initial = times(2 ** count, (bits) => ({
    flags: List(slots.map((slot) => ((bits >> slot) & 1) === 1)),
  }));
  const actions = {
    raise: forEach(
      slots,
      ({ flags }: Flags, slot) => flags.count(Boolean) < limit && { flags: flags.set(slot, true) },
    ),
    lower: forEach(
      slots,
      ({ flags }: Flags, slot) => !(isSpecial && slot === 0) && { flags: flags.set(slot, false) },
    ),
    swap: ({ flags }: Flags) =>
      swaps &&
      slots.flatMap((one) =>
        slots.map((other) => ({
          flags: flags.set(one, flags.get(other)!).set(other, flags.get(one)!),
        })),
      ),
  };
  return system({ name: 'flags', define: () => behaviour(initial, actions) });
}

export function refinements(random: RandomSource): Spec {
  const { below, oneIn, pick } = random;
  const { model, subject, size } = machineOf(random);
  const { ids, terms } = subject;
  const properties = times(2, (index): Properties<SubjectOf<typeof model>>[number] => {
    const value = below(size);
    const map = ({ at }: State) => ({ flags: List(ids.map((id) => at.get(id) === value)) });
    const keeps = oneIn(2) && {
      keeps: pick(weak, strong)(pick('raise', 'lower')),
      fairness: fairnessOf(random, terms()),
    };
    return refines(`refinement ${index}`, flagsOf(random, ids.length), { map, ...keeps });
  });
  return spec(model, { about: 'a refinement', properties });
}
