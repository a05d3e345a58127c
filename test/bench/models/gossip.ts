import { Set } from 'immutable';
import {
  behaviour,
  forEach,
  integer,
  invariant,
  type ProcessId,
  processes,
  reachable,
  type Spec,
  spec,
  system,
  value,
} from '../../../checker/index.ts';

interface State {
  readonly informed: Set<ProcessId>;
  readonly messages: Set<{ readonly from: ProcessId; readonly to: ProcessId }>;
}

const NODES = processes('node', 6);

const gossip = system({
  name: 'gossip with one set of messages',
  parameters: { sends: integer(7, { from: 5, to: 30 }) },
  define: ({ sends }) =>
    behaviour<State>(
      { informed: Set(), messages: Set() },
      {
        start: forEach(
          NODES,
          ({ informed }, node) => informed.isEmpty() && { informed: informed.add(node) },
        ),
        tell: forEach(
          NODES,
          ({ informed, messages }, from) =>
            informed.has(from) &&
            messages.size < sends &&
            NODES.filter((to) => to !== from).map((to) => ({
              messages: messages.add(value({ from, to })),
            })),
        ),
        learn: forEach(
          ({ messages }) => messages,
          ({ informed }, { to }) => ({ informed: informed.add(to) }),
        ),
      },
      { symmetric: [NODES] },
    ),
});

export const gossipSpec: Spec = spec(gossip, {
  about: 'Six symmetric nodes spread a rumour through a set of messages, which the engine splits',
  accept: { 'sampled-symmetry': 'a benchmark with more permutations than can be tested' },
  properties: [
    invariant('only informed nodes send', ({ informed, messages }) =>
      messages.every(({ from }) => informed.has(from)),
    ),
    reachable('all nodes are informed', ({ informed }) => informed.size === NODES.length),
  ],
});
