// State machines whose actions range over a bag of messages, in spellings that the engine may or may not divide by key.
import { Map } from 'immutable';
import {
  atMostOverall,
  behaviour,
  forEach,
  type ProcessId,
  processes,
  type Spec,
  spec,
  system,
  value,
} from '../../../../checker/index.ts';
import type { SystemSubject } from '../../../../checker/language/model/subject.ts';
import type { Action } from '../../../../checker/language/model/system.ts';
import { safetyProperties, type TinyModel } from '../properties.ts';
import { asActions, type RandomSource, times } from '../random-source.ts';

type Message = { readonly to: ProcessId; readonly hops: number };
type Bag = Map<Message, number>;
type State = { readonly net: { readonly bag: Bag }; readonly n: number };
type Subject = SystemSubject<State>;

const NODES = processes('node', 2);

const add = (bag: Bag, message: Message) => bag.update(value(message), 0, (count) => count + 1);
const take = (bag: Bag, message: Message) =>
  bag.get(message) === 1 ? bag.delete(message) : bag.update(message, 0, (count) => count - 1);

function actionOf({ below, pick }: RandomSource): Action<State> {
  const n = below(2);
  const change = pick<(bag: Bag, message: Message) => Bag>(
    add,
    take,
    (bag, message) => add(take(bag, message), { ...message, hops: 1 }),
    (bag, message) => add(take(bag, message), { ...message, hops: bag.size % 2 }),
    (bag, message) => bag.filter((_, other) => other !== message),
  );
  const receive = ({ net }: State, message: Message) => ({
    net: { bag: change(net.bag, message) },
  });
  const keys = pick<(state: State) => Iterable<Message>>(
    ({ net }) => net.bag.keys(),
    ({ net }) => net.bag.keys(),
    ({ net }) => net.bag.keySeq().toArray(),
    ({ net }) => net.bag.keySeq().toSet(),
    ({ net }) => [...net.bag.keys()],
    ({ net }) => net.bag.keySeq().filter(({ hops }) => hops === n),
    ({ net }) => (net.bag.size > 1 ? [] : net.bag.keys()),
    (state) => (state.n === n ? [] : state.net.bag.keys()),
  );
  const entries = pick<(state: State) => Iterable<[Message, number]>>(
    ({ net }) => net.bag,
    ({ net }) => net.bag.entries(),
    ({ net }) => net.bag.entrySeq().toList(),
  );
  const numbers = pick<(state: State) => Iterable<number>>(
    ({ net }) => net.bag.values(),
    ({ net }) => net.bag.valueSeq().toSet(),
    ({ net }) => net.bag.keySeq().keys(),
  );
  return pick<Action<State>>(
    forEach(keys, receive),
    forEach(keys, (state, message) => state.n === n && [receive(state, message), { n: 1 - n }]),
    forEach(entries, (state, [message, count]) => count > n && receive(state, message)),
    forEach(numbers, (_, number) => ({ n: number % 2 })),
  );
}

export function bags(random: RandomSource): Spec {
  const { below, oneIn, pick } = random;
  const send = forEach(NODES, ({ net }: State, to) => ({
    net: { bag: add(net.bag, { to, hops: 0 }) },
  }));
  const actions = asActions([send, ...times(2 + below(2), () => actionOf(random))]);
  const options = oneIn(2) ? { symmetric: [NODES] } : {};
  const model = system({
    name: 'bags',
    define: () => behaviour<State>({ net: { bag: Map() }, n: 0 }, actions, options),
  });
  const messages = atMostOverall<Subject>(pick(2, 2, 3), ({ net }) =>
    net.bag.reduce((sum, count) => sum + count, 0),
  );
  const atom = () => {
    const n = below(3);
    return pick<(state: State) => boolean>(
      ({ net }) => net.bag.size === n,
      ({ net }) => net.bag.some((count, { hops }) => count + hops > n),
      (state) => state.n === n,
    );
  };
  const tiny: TinyModel<Subject> = {
    atom,
    stateAtom: atom,
    specWith: (properties) =>
      spec<Subject, unknown, string>(model, {
        about: 'a small bag',
        properties,
        bounds: { messages },
      }),
  };
  return tiny.specWith(safetyProperties(random, tiny));
}
