/**
 * Termination detection on a ring, EWD 998 (Shmuel Safra's version). A token visits the nodes and adds up how many messages each has
 * sent more than received. If the sum is 0, and no node has received a message since the token's last visit, all nodes have terminated.
 */
import { Record, type RecordOf } from 'immutable';
import { integer, type ProcessId, vocabulary } from '../../../../checker/index.ts';

type Color = 'white' | 'black';
interface Token {
  readonly kind: 'token';
  readonly sum: number;
  readonly color: Color;
}
export type Message = Token | { readonly kind: 'work' } | { readonly kind: 'terminated' };

interface NodeState {
  readonly isActive: boolean;
  readonly color: Color;
  /** Messages sent less messages received. */
  readonly counter: number;
  readonly token: Token | null;
}
export type Node = RecordOf<NodeState>;
export const Node = Record<NodeState>(
  { isActive: true, color: 'white', counter: 0, token: null },
  'Node',
);

const { role, protocol, step, send, sendAll } = vocabulary<Message, 'node'>();

const node = role({
  /** The first node begins with a token that proves nothing. */
  initial: ({ self, all }) =>
    self === all('node')[0]
      ? step(Node(), send(self, { kind: 'token', sum: 0, color: 'black' }))
      : step(Node()),
  actions: {
    work: (node, { peers }) =>
      node.isActive &&
      peers.map((peer) =>
        step(node.set('counter', node.counter + 1), send(peer, { kind: 'work' })),
      ),
    rest: (node) => node.isActive && step(node.set('isActive', false)),
    pass(node, { self, all }) {
      const ring = all('node');
      const [first, last] = [ring[0], ring[ring.length - 1]];
      const { token, counter, color, isActive } = node;
      if (token === null || first === undefined || last === undefined) return false;
      const next = node.merge({ token: null, color: 'white' });
      if (self === first) {
        if (provesEnd(node, token)) return false;
        return step(next, send(last, { kind: 'token', sum: 0, color: 'white' }));
      }
      if (isActive) return false;
      const seen: Color = color === 'black' ? 'black' : token.color;
      const before: ProcessId = ring[ring.indexOf(self) - 1] ?? first;
      return step(next, send(before, { kind: 'token', sum: token.sum + counter, color: seen }));
    },
    announce: (node, { all }) =>
      node.token !== null &&
      !node.isActive &&
      provesEnd(node, node.token) &&
      step(node, sendAll(all('node'), { kind: 'terminated' })),
  },
  on: {
    work: (node) => step(node.merge({ isActive: true, color: 'black', counter: node.counter - 1 })),
    token: (node, { sum, color }) => step(node.set('token', { kind: 'token', sum, color })),
  },
});

const provesEnd = ({ color, counter }: Node, token: Token): boolean =>
  color === 'white' && token.color === 'white' && counter + token.sum === 0;

export const termination = protocol({
  name: 'termination',
  parameters: { nodes: integer(3, { from: 1, to: 9 }) },
  roles: ({ nodes }) => ({ node: { count: nodes, role: node } }),
});
