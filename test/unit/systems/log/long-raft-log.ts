import { logOf } from '../../../../checker/index.ts';
import type { ProtocolInstance } from '../../../../checker/language/model/instance.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import type { LogEvent } from '../../../../checker/systems/log/mapping.ts';
import { ProcessSteps, type ReachedState } from '../../../../checker/systems/log/process-steps.ts';
import { Projection } from '../../../../checker/systems/log/projection.ts';
import { type Message, raft } from '../../../../models/raft.ts';
import { raftSpec } from '../../../../specs/raft.ts';

/** A log that shows the sizes of the logs of servers, not their entries. */
export const raftLog = logOf(raft, raftSpec, {
  state: {
    server: ({ role, term, votedFor, commitIndex, log }) => ({
      ...{ role, term, votedFor, commitIndex },
      size: log.size,
    }),
  },
  message: (message: Message, { from, to }) => ({
    ...message,
    ...('entries' in message && { entries: message.entries.size }),
    ...{ from, to },
  }),
});

/** How many rounds a leader leads before another server is elected. */
const REIGN = 500;

/**
 * The log of a cluster that works as real ones do: one leader replicates one command after the other, and elections and crashes are rare.
 * @param lines the least number of lines
 */
export function longRaftLog(lines: number): readonly LogEvent[] {
  const protocol = configure(raftSpec).model as ProtocolInstance;
  const steps = new ProcessSteps(protocol);
  const projection = new Projection(protocol, raftLog);
  const states: ReachedState[] = protocol.processes.map((_, at) => steps.starts(at)[0]!);
  const log: LogEvent[] = [];
  /** Takes a step, and all that follow from its messages. */
  const take = (next: ReachedState | undefined): void => {
    const step = next?.steps.at(-1);
    if (next === undefined || step === undefined) return;
    states[next.processIndex] = { ...next, steps: [] };
    const { action, received, kind, sent } = step;
    log.push({
      process: projection.nameOf(next.processIndex),
      ...(action !== undefined && { act: action }),
      ...(received && { receives: projection.message(received) }),
      ...(kind === 'restart' && { restarts: true }),
      sends: sent.flatMap((one) => projection.message(one) ?? []),
      after: projection.state(next),
    });
    for (const one of sent) {
      const to = protocol.processes.findIndex(({ id }) => id === one.to);
      take(steps.receive(states[to]!, one, undefined, 0)[0]);
    }
  };
  for (let round = 0; log.length < lines; round++) {
    const leader = Math.floor(round / REIGN) % states.length;
    if (round % REIGN === 0) {
      take(steps.restart(states[leader]!, 0)[0]);
      take(steps.act(states[leader]!, 'timeout', 0)[0]);
    }
    take(steps.act(states[leader]!, 'clientRequest', 0)[0]);
    for (const peer of [0, 1]) take(steps.act(states[leader]!, 'replicate', 0)[peer]);
  }
  return log;
}
