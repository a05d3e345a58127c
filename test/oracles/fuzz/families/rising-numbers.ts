// State machines with two families of rising numbers, whose states are finite only up to a shift of each family.
import { Set } from 'immutable';
import {
  behaviour,
  type Rising,
  rising,
  type Spec,
  spec,
  system,
} from '../../../../checker/index.ts';
import type { SystemSubject } from '../../../../checker/language/model/subject.ts';
import { livenessProperties, safetyProperties, type TinyModel } from '../properties.ts';
import { allOf, asActions, type RandomSource, times } from '../random-source.ts';

const Epoch = rising('epoch');
const Serial = rising('serial');

interface State {
  readonly a: Rising<'epoch'>;
  readonly b: Rising<'epoch'>;
  readonly seen: Rising<'epoch'>;
  readonly held: Set<Rising<'epoch'>>;
  readonly issued: Rising<'serial'>;
  readonly used: Rising<'serial'>;
  readonly n: number;
}

type Subject = SystemSubject<State>;
type Change = (state: State) => Partial<State>;

function atomOf({ below, pick }: RandomSource): (state: State) => boolean {
  const [one, other] = pick(['a', 'b'], ['b', 'a'], ['a', 'seen'], ['b', 'seen']);
  const value = below(2);
  return pick<(state: State) => boolean>(
    (state) => state[one] === state[other],
    (state) => state[one] > state[other],
    (state) => state[one] <= state[other],
    (state) => state[one].next === state[other],
    (state) => state.held.has(state[one]),
    ({ seen }) => seen === Epoch.none,
    ({ issued, used }) => issued > used,
    ({ n }) => n === value,
  );
}

function changeOf({ below, pick }: RandomSource): Change {
  const [one, other] = pick(['a', 'b'], ['b', 'a']);
  const n = below(2);
  return pick<Change>(
    (state) => ({ [one]: state[one].next }),
    (state) => ({ [one]: state[other].next }),
    (state) => ({ [one]: Epoch.max(state[other], state.seen) }),
    ({ a, b }) => ({ a: a.next, b: b.next }),
    (state) => ({ seen: state[one] }),
    () => ({ seen: Epoch.none }),
    (state) => ({ held: state.held.add(state[one]) }),
    (state) => ({ held: state.held.filter((epoch) => epoch >= state[one]) }),
    ({ issued }) => ({ issued: issued.next }),
    ({ issued }) => ({ used: issued }),
    ({ issued }) => ({ issued: issued.next, used: issued.next }),
    () => ({ n }),
  );
}

export function risingNumbers(random: RandomSource): Spec {
  const { below, oneIn, pick } = random;
  const actions = asActions(
    times(4 + below(3), () => {
      const guard = allOf(pick(0, 0, 1), () => atomOf(random));
      const first = changeOf(random);
      const second: Change = oneIn(2) ? changeOf(random) : () => ({});
      return (state: State) => guard(state, undefined) && { ...first(state), ...second(state) };
    }),
  );
  const [a, issued] = [Epoch.first, Serial.first];
  const initial: State = { a, b: a, seen: Epoch.none, held: Set(), issued, used: issued, n: 0 };
  const model = system({ name: 'rising', define: () => behaviour(initial, actions) });
  const windows = { epoch: 1 + below(2), serial: 1 };
  const atom = () => atomOf(random);
  const tiny: TinyModel<Subject> = {
    atom,
    stateAtom: atom,
    specWith: (properties) => spec(model, { about: 'rising numbers', properties, rising: windows }),
  };
  return tiny.specWith(
    oneIn(4)
      ? livenessProperties(random, tiny, Object.keys(actions))
      : safetyProperties(random, tiny),
  );
}
