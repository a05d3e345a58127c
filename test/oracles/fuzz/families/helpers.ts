// State machines whose callbacks call helpers. Every action is pure, but some helpers change an array of the action, so their result would
// be wrong if the engine called them on members that a Set lacks.
import { List, Set } from 'immutable';
import { behaviour, type Spec, spec, system } from '../../../../checker/index.ts';
import type { SystemSubject } from '../../../../checker/language/model/subject.ts';
import type { Action } from '../../../../checker/language/model/system.ts';
import { safetyProperties, type TinyModel } from '../properties.ts';
import { asActions, type RandomSource, times } from '../random-source.ts';

interface State {
  readonly s: Set<number>;
  readonly log: List<number>;
  readonly n: number;
  readonly absent: undefined;
}

type Subject = SystemSubject<State>;

/** Counts something in a state. */
type Measure = (state: State) => number;

/** A List, which `push` leaves as it is, or an array, which it changes. */
interface Pushable {
  push(item: number): unknown;
}

const append = (list: Pushable, item: number) => list.push(item);
const appendToLog = ({ log }: State, item: number) => append(log, item);
const appendToSecond = (_: unknown, list: Pushable, _more?: unknown) => list.push(0);
const appendToEither = (other: Pushable, list: Pushable = other) => list.push(0);
const appendToOuts = ({ outs }: { readonly outs: Pushable }) => outs.push(0);
const appendInTurn = (list: Pushable, next?: Pushable): unknown =>
  next === undefined ? list.push(0) : appendInTurn(next);

function appendByName(list: Pushable, next?: Pushable): unknown {
  return next === undefined ? list.push(0) : appendByName(next);
}

function appendToReplaced(list: Pushable, replacement: Pushable) {
  list = replacement;
  return list.push(0);
}

const pureMeasureOf = ({ pick }: RandomSource, key: number): Measure =>
  pick<Measure>(
    ({ s, log }) => s.count((member) => member > key && Boolean(append(log, member))),
    (state) => state.s.filter((member) => Boolean(appendToLog(state, member)) && member < key).size,
    ({ s, log }) => Number(s.some((member) => Boolean(appendToSecond(0, log)) && member === key)),
    ({ s, log }) => s.toArray().filter((member) => appendInTurn(log) && member !== key).length,
  );

/** Counts the members of the Set by the side effect of a helper. */
function effectfulMeasureOf({ pick }: RandomSource): Measure {
  const call = pick<(state: State, outs: number[]) => unknown>(
    (_, outs) => append(outs, 0),
    ({ log }, outs) => [append(log, 0), append(outs, 0)],
    ({ log }, outs) => [append(log, 0), [outs].map(append)],
    ({ log }, outs) => appendToSecond(log, outs),
    ({ log }, outs) => appendToSecond(...([0, outs] as const), log),
    ({ absent }, outs) => appendToEither(outs, absent),
    (_, outs) => appendToOuts({ outs }),
    ({ log }, outs) => appendInTurn(log, outs),
    ({ log }, outs) => appendByName(log, outs),
    ({ log }, outs) => appendToReplaced(log, outs),
  );
  const count = (state: State, outs: number[]) => Boolean(call(state, outs));
  return pick<Measure>(
    (state) => {
      const outs: number[] = [];
      state.s.some((_) => !count(state, outs));
      return outs.length;
    },
    (state) => {
      const outs: number[] = [];
      state.s.toArray().filter((_) => count(state, outs));
      return outs.length;
    },
    // These stop at the first member.
    (state) => {
      const outs: number[] = [];
      state.s.find((_) => count(state, outs));
      state.s.every((_) => !count(state, outs));
      return outs.length;
    },
  );
}

const measureOf = (random: RandomSource, keys: number): Measure =>
  random.oneIn(2) ? pureMeasureOf(random, random.below(keys)) : effectfulMeasureOf(random);

function actionOf(random: RandomSource, keys: number): Action<State> {
  const [measure, key, n] = [measureOf(random, keys), random.below(keys), random.below(3)];
  return random.pick<Action<State>>(
    (state) => ({ n: Math.min(2, measure(state)) }),
    (state) => measure(state) === n && { s: state.s.remove(key) },
    (state) => measure(state) === n && state.log.isEmpty() && { log: state.log.push(key) },
  );
}

export function helpers(random: RandomSource): Spec {
  const { below, pick } = random;
  const keys = 2 + below(2);
  const actions = [
    ...times<Action<State>>(keys, (key) => ({ s }) => ({ s: s.add(key) })),
    ...times(2, () => actionOf(random, keys)),
  ];
  const initial: State = { s: Set(), log: List(), n: 0, absent: undefined };
  const model = system({ name: 'helpers', define: () => behaviour(initial, asActions(actions)) });
  const atom = () => {
    const [measure, n] = [measureOf(random, keys), below(3)];
    return pick<(state: State) => boolean>(
      (state) => measure(state) === n,
      (state) => state.n === n,
    );
  };
  const tiny: TinyModel<Subject> = {
    atom,
    stateAtom: atom,
    specWith: (properties) =>
      spec<Subject, unknown, string>(model, { about: 'helpers of callbacks', properties }),
  };
  return tiny.specWith(safetyProperties(random, tiny, 4));
}
