// A node that has heard a rumour passes it on to others. The set of all messages lies in an object, and differs in every state.
import { Record, Set } from 'immutable';
import {
  behaviour,
  forEach,
  invariant,
  reachable,
  type Spec,
  spec,
  system,
} from '../../../checker/index.ts';

const Message = Record({ from: 0, to: 0 });
type Message = ReturnType<typeof Message>;

interface State {
  readonly network: { readonly sent: Set<Message> };
}

const SOURCE = 0;
const OTHERS = [1, 2, 3, 4];
const MESSAGES = [SOURCE, ...OTHERS].flatMap((from) =>
  OTHERS.filter((to) => to !== from).map((to) => Message({ from, to })),
);

const hasHeard = ({ network }: State, node: number): boolean =>
  node === SOURCE || network.sent.some(({ to }) => to === node);

const flooding = system({
  name: 'flooding',
  define: () =>
    behaviour<State>(
      { network: { sent: Set() } },
      {
        send: forEach(
          MESSAGES,
          (state, message) =>
            hasHeard(state, message.from) && { network: { sent: state.network.sent.add(message) } },
        ),
      },
    ),
});

export const floodingSpec: Spec = spec(flooding, {
  about: 'a rumour spreads from its source',
  properties: [
    invariant(
      'the source is the first to send',
      (state) =>
        !OTHERS.some((node) => hasHeard(state, node)) ||
        state.network.sent.some(({ from }) => from === SOURCE),
    ),
    reachable('all have heard', (state) => OTHERS.every((node) => hasHeard(state, node))),
  ],
});
