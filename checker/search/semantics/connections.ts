/** Connections in the reference semantics: reads each `PeerChannel` from a state, and writes it back. */

import { isClose } from '../../language/model/effects.ts';
import type { ProtocolInstance } from '../../language/model/instance.ts';
import type { Envelope } from '../../language/model/subject.ts';
import type { Environment } from '../../language/spec/faults.ts';
import { canonicalKey } from '../../language/values/canonical-key.ts';
import type { ProcessId } from '../../language/values/process-id.ts';
import { outputOf, PeerChannel, type ReplyRoute } from './channel.ts';
import { isUnconnected, UNCONNECTED } from './connection-end.ts';
import { envelopeOf, isOverConnection, sortInbox, withSent, withTag } from './inbox.ts';
import { indexOfProcess, type ProcessState, type ProtocolState } from './protocol-state.ts';

interface Network {
  readonly protocol: ProtocolInstance;
  readonly environment: Environment;
}

/** A process, and the peer whose messages its channel holds. */
export type ChannelSide = readonly [self: ProcessId, peer: ProcessId];

const stateOf = ({ protocol }: Network, state: ProtocolState, id: ProcessId): ProcessState =>
  state.processes[indexOfProcess(protocol.processes, id)]!;

export function channelOf(
  { protocol, environment }: Network,
  state: ProtocolState,
  [self, peer]: ChannelSide,
): PeerChannel<Envelope> {
  const index = indexOfProcess(protocol.processes, self);
  const { ends, inbox } = state.processes[index]!;
  const setup = {
    environment,
    isTracked: ends !== undefined,
    hasHandler: protocol.processes[index]!.role.onDisconnect !== undefined,
    keyOf: canonicalKey,
  };
  const queue = inbox
    .filter(({ from }) => from === peer)
    .map((entry) => ({
      item: envelopeOf(entry),
      needsConnection: isOverConnection(environment, entry),
      ended: entry.ended,
    }));
  return new PeerChannel<Envelope>(setup, ends?.[String(peer)] ?? UNCONNECTED, queue);
}

export const withChannel = (
  network: Network,
  state: ProtocolState,
  [self, peer]: ChannelSide,
  { end, queue }: PeerChannel<Envelope>,
): ProtocolState =>
  updateProcess(network, state, self, ({ ends, inbox }) => {
    const { [String(peer)]: _, ...others } = ends ?? {};
    return {
      inbox: sortInbox(network.environment, [
        ...inbox.filter(({ from }) => from !== peer),
        ...queue.map(({ item, ended }) => withTag(item, ended)),
      ]),
      ...(ends && { ends: isUnconnected(end) ? others : { ...others, [String(peer)]: end } }),
    };
  });

function updateProcess(
  { protocol }: Network,
  state: ProtocolState,
  id: ProcessId,
  change: (process: ProcessState) => Partial<ProcessState>,
): ProtocolState {
  const index = indexOfProcess(protocol.processes, id);
  const process = state.processes[index]!;
  return { ...state, processes: state.processes.with(index, { ...process, ...change(process) }) };
}

/** The state after sends and closes, in order, and the messages that are lost because their connection has ended. */
export function transmit(
  network: Network,
  before: ProtocolState,
  outputs: readonly Envelope[],
  source?: ReplyRoute<ProcessId>,
): readonly [state: ProtocolState, undeliverable: readonly Envelope[]] {
  let [state, repliesTo] = [before, source];
  const undeliverable: Envelope[] = [];
  for (const envelope of outputs) {
    const isReply = repliesTo?.peer === envelope.to;
    const [after, arrives] = connect(network, state, envelope, isReply ? repliesTo : undefined);
    state = after;
    if (isClose(envelope)) repliesTo = isReply ? undefined : repliesTo;
    else if (!arrives) undeliverable.push(envelope);
    else
      state = updateProcess(network, state, envelope.to, ({ inbox }) => ({
        inbox: withSent(network.environment, inbox, [envelope]),
      }));
  }
  return [state, undeliverable];
}

/** The effect of a send or a close on both sides of its connection, and whether it reaches the peer. */
function connect(
  network: Network,
  before: ProtocolState,
  { from, to, message }: Envelope,
  source: ReplyRoute<ProcessId> | undefined,
): readonly [ProtocolState, boolean] {
  const output = outputOf(network.environment, message);
  if (from === to || output === 'other message') return [before, true];
  const isPeerDown = stateOf(network, before, to).status === 'down';
  const [own, arrives] = channelOf(network, before, [from, to]).perform(
    output,
    isPeerDown,
    source?.connection,
  );
  const state = withChannel(network, before, [from, to], own);
  if (!arrives) return [state, false];
  const theirs = channelOf(network, state, [to, from]).arrived(output);
  return [withChannel(network, state, [to, from], theirs), true];
}

/** The state in which a process has forgotten its connections, with their notices and the messages on their way to it. */
export const withoutConnectionsOf = (
  network: Network,
  state: ProtocolState,
  id: ProcessId,
): ProtocolState =>
  updateProcess(network, state, id, ({ ends, inbox }) => ({
    inbox: inbox.filter((entry) => !isOverConnection(network.environment, entry)),
    ...(ends && { ends: {} }),
  }));

/** The possible states after a fault has cut some channels. Nothing is kept for a process that is down. */
export const cutChannels = (
  network: Network,
  before: ProtocolState,
  sides: readonly ChannelSide[],
  fault: 'crash' | 'disconnect',
): readonly ProtocolState[] =>
  sides.reduce<readonly ProtocolState[]>(
    (states, side) => {
      const all = channelOf(network, before, side).cuts(fault);
      const cuts = stateOf(network, before, side[0]).status === 'down' ? all.slice(0, 1) : all;
      return states.flatMap((state) => cuts.map((cut) => withChannel(network, state, side, cut)));
    },
    [before],
  );

/** The messages in some channels whose connections have ended. */
export const keptIn = (
  network: Network,
  state: ProtocolState,
  sides: readonly ChannelSide[],
): readonly Envelope[] =>
  sides.flatMap((side) =>
    channelOf(network, state, side).queue.flatMap(({ item, ended }) => (ended ? [item] : [])),
  );
