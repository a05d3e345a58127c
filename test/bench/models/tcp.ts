/**
 * The TCP state machine of RFC 9293, after Markus Kuppe's specification
 * (`tcp/tcp.tla` in tlaplus/Examples at 32a32c7, MIT licence).
 * With at most 3 segments in each queue, it has 149,543 states.
 * It stands for a user's first port, so do not tune it.
 */

import { List, Map } from 'immutable';
import {
  atMostOverall,
  behaviour,
  forEach,
  invariant,
  type ProcessId,
  processes,
  type Spec,
  spec,
  system,
} from '../../../checker/index.ts';

const STATES = [
  'LISTEN',
  'CLOSED',
  'SYN-SENT',
  'SYN-RECEIVED',
  'ESTABLISHED',
  'FIN-WAIT-1',
  'FIN-WAIT-2',
  'CLOSING',
  'CLOSE-WAIT',
  'LAST-ACK',
  'TIME-WAIT',
] as const;
const SEGMENTS = ['SYN', 'SYN,ACK', 'ACK', 'RST', 'FIN', 'ACKofFIN'] as const;
type Conn = (typeof STATES)[number];
type Segment = (typeof SEGMENTS)[number];

interface State {
  readonly tcb: Map<ProcessId, boolean>;
  readonly connstate: Map<ProcessId, Conn>;
  readonly network: Map<ProcessId, List<Segment>>;
}

const peers = processes('peer', 2);
const other = (local: ProcessId) => peers.find((p) => p !== local)!;

interface Transition {
  readonly from?: Conn;
  readonly receive?: Segment[];
  readonly send?: Segment;
  readonly to: Conn;
  readonly tcb?: boolean;
}

function take(
  s: State,
  local: ProcessId,
  { from, receive = [], send, to, tcb }: Transition,
): Partial<State> | false {
  if (from !== undefined && s.connstate.get(local) !== from) return false;
  const inbox = s.network.get(local)!;
  if (!receive.every((segment, i) => inbox.get(i) === segment)) return false;
  let network = s.network.set(local, inbox.skip(receive.length));
  if (send) network = network.update(other(local), (queue) => queue!.push(send));
  return {
    network,
    connstate: s.connstate.set(local, to),
    tcb: tcb === undefined ? s.tcb : s.tcb.set(local, tcb),
  };
}

const either = (...transitions: Transition[]) =>
  forEach(peers, (s: State, local) =>
    transitions.map((t) => take(s, local, t)).filter((next) => next !== false),
  );

const tcp = system({
  name: 'tcp',
  define: () =>
    behaviour<State>(
      {
        tcb: Map(peers.map((p) => [p, false])),
        connstate: Map<ProcessId, Conn>(peers.map((p) => [p, 'CLOSED'])),
        network: Map(peers.map((p) => [p, List<Segment>()])),
      },
      {
        passiveOpen: either({ from: 'CLOSED', to: 'LISTEN', tcb: true }),
        activeOpen: either({ from: 'CLOSED', send: 'SYN', to: 'SYN-SENT', tcb: true }),
        closeSynSent: either({ from: 'SYN-SENT', to: 'CLOSED', tcb: false }),
        closeSynReceived: either({ from: 'SYN-RECEIVED', send: 'FIN', to: 'FIN-WAIT-1' }),
        send: either({ from: 'LISTEN', send: 'SYN', to: 'SYN-SENT' }),
        closeListen: either({ from: 'LISTEN', to: 'CLOSED', tcb: false }),
        closeEstablished: either({ from: 'ESTABLISHED', send: 'FIN', to: 'FIN-WAIT-1' }),
        closeCloseWait: either({ from: 'CLOSE-WAIT', send: 'FIN', to: 'LAST-ACK' }),
        synSent: either(
          { from: 'SYN-SENT', receive: ['SYN'], send: 'SYN,ACK', to: 'SYN-RECEIVED' },
          { from: 'SYN-SENT', receive: ['SYN,ACK'], send: 'ACK', to: 'ESTABLISHED' },
        ),
        synReceived: either(
          { from: 'SYN-RECEIVED', receive: ['RST'], to: 'LISTEN' },
          { from: 'SYN-RECEIVED', receive: ['ACK'], to: 'ESTABLISHED' },
        ),
        listen: either({ from: 'LISTEN', receive: ['SYN'], send: 'SYN,ACK', to: 'SYN-RECEIVED' }),
        established: either({
          from: 'ESTABLISHED',
          receive: ['FIN'],
          send: 'ACKofFIN',
          to: 'CLOSE-WAIT',
        }),
        finWait1: either(
          { from: 'FIN-WAIT-1', receive: ['FIN'], send: 'ACKofFIN', to: 'CLOSING' },
          { from: 'FIN-WAIT-1', receive: ['ACKofFIN'], to: 'FIN-WAIT-2' },
        ),
        finWait2: either({
          from: 'FIN-WAIT-2',
          receive: ['FIN'],
          send: 'ACKofFIN',
          to: 'TIME-WAIT',
        }),
        closing: either({ from: 'CLOSING', receive: ['ACKofFIN'], to: 'TIME-WAIT' }),
        lastAck: either({ from: 'LAST-ACK', receive: ['ACKofFIN'], to: 'CLOSED' }),
        timeWait: forEach(
          peers,
          (s: State, local) =>
            s.tcb.get(local)! && take(s, local, { from: 'TIME-WAIT', to: 'CLOSED', tcb: false }),
        ),
        note2: either({
          from: 'FIN-WAIT-1',
          receive: ['FIN', 'ACKofFIN'],
          send: 'ACKofFIN',
          to: 'TIME-WAIT',
        }),
        sendReset: forEach(
          peers,
          (s: State, local) =>
            s.tcb.get(local)! && take(s, local, { send: 'RST', to: 'TIME-WAIT' }),
        ),
        receiveReset: either(
          { receive: ['RST'], to: 'LISTEN' },
          { receive: ['RST'], to: 'CLOSED' },
        ),
      },
    ),
});

export const tcpSpec: Spec = spec(tcp, {
  about: 'the TCP state machine of RFC 9293',
  bounds: { queue: atMostOverall(3, ({ network }) => network.map((queue) => queue.size).max()!) },
  properties: [
    invariant('TypeOK', ({ tcb, connstate, network }) =>
      peers.every(
        (p) =>
          typeof tcb.get(p) === 'boolean' &&
          STATES.includes(connstate.get(p)!) &&
          network.get(p)!.every((segment) => SEGMENTS.includes(segment)),
      ),
    ),
  ],
});
