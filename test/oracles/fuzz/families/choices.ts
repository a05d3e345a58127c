// Protocols whose functions return labelled alternatives, with fairness for each of them.
import {
  action,
  eachChoice,
  type Spec,
  type SubjectOf,
  spec,
  vocabulary,
} from '../../../../checker/index.ts';
import { livenessProperties, type TinyModel } from '../properties.ts';
import { type RandomSource, times } from '../random-source.ts';

const { protocol, role, send, start, step } = vocabulary<{ kind: 'm' }, 'a' | 'b', 't'>();

/** A function whose alternatives vary with the local state in their number, order and effects. Some share a label or an effect. */
function functionOf({ below, oneIn, pick }: RandomSource, size: number) {
  const table = times(size, () =>
    times(pick(0, 2, 2, 3), (index) => ({
      next: below(size),
      sends: oneIn(5),
      choice: index === 0 && oneIn(6) ? undefined : pick('x', 'y', 'z'),
    })),
  );
  return (local: number, effects: (sends: boolean) => Effects) =>
    table[local]!.map(({ next, sends, choice }) => step(next, effects(sends)).withChoice(choice));
}

type Effects = readonly ReturnType<typeof send | typeof start>[];

function protocolOf(random: RandomSource) {
  const [act, fire, receive] = [
    functionOf(random, 4),
    functionOf(random, 2),
    functionOf(random, 2),
  ];
  const hasTimer = random.oneIn(3);
  const a = role<number>({
    initial: () => 0,
    actions: {
      act: (local, { all }) =>
        act(local, (sends) => (sends ? all('b').map((to) => send(to, { kind: 'm' })) : [])),
    },
  });
  const b = role<number>({
    initial: () => 0,
    actions: { act: (local) => !hasTimer && fire(local, () => []) },
    on: { m: (local) => receive(local, () => []) },
    timers: { t: (local) => fire(local, () => [start('t', 1)]) },
    initialTimers: hasTimer ? { t: 1 } : {},
  });
  const roles = () => ({ a: { count: 1, role: a }, b: { count: 1, role: b } });
  return protocol({ name: 'choices', roles });
}

type Subject = SubjectOf<ReturnType<typeof protocolOf>>;

export function choices(random: RandomSource): Spec {
  const { below, oneIn, pick } = random;
  const model = protocolOf(random);
  const atom = () => {
    const name = pick('a', 'a', 'b');
    const local = below(name === 'a' ? 4 : 2);
    return (state: Subject['view']) => state[name].includes(local);
  };
  const tiny: TinyModel<Subject> = {
    atom,
    stateAtom: atom,
    specWith: (properties) =>
      spec(model, { about: 'labelled alternatives', equalMessages: 'merged', properties }),
  };
  const functions = [oneIn(4) ? action('act', 'a') : 'act', 'receive m', 'timer t'];
  const terms = functions.map((term) => (oneIn(5) ? term : eachChoice(term)));
  return tiny.specWith(livenessProperties(random, tiny, [...terms, 'tick']));
}
