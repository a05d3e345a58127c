/** The model that `raft` checks, with its history of elections and commits, and the functions that compare logs. */
import { type List, Set } from 'immutable';
import { type ProcessId, remember } from '../checker/index.ts';
import { type Entry, type Log, raft, type Server, type Term } from '../models/raft.ts';

/** A server was elected in a term, with the log that it had then. */
interface Elected {
  readonly leader: ProcessId;
  readonly term: Term;
  readonly log: Log;
}

/** A server committed an entry in a term. */
interface Committed {
  readonly index: number;
  readonly entry: Entry;
  readonly term: Term;
}

export const raftWithHistory = remember(raft, {
  facts: { elected: Set<Elected>(), committed: Set<Committed>() },
  by: {
    server: (before, after, self) => ({
      elected: after.role === 'leader' &&
        before.role !== 'leader' && { leader: self, term: after.term, log: after.log },
      committed: after.log
        .slice(before.commitIndex, after.commitIndex)
        .map((entry, at) => ({ index: before.commitIndex + at + 1, entry, term: after.term })),
    }),
  },
});

/** Whether a log begins with all of another. */
export const beginsWith = (log: Log, start: Log): boolean => log.take(start.size).equals(start);

/** The last index at which two logs have an entry of the same term; 0 if there is none. */
export const lastShared = (one: Log, other: Log): number =>
  one.findLastIndex(({ term }, at) => other.get(at)?.term === term) + 1;

export const logText = (log: Log): string =>
  `[${log.map(({ command, term }) => `${command} (term ${term})`).join(', ')}]`;

/** The applied commands of a server, in order, which determine the state of any state machine. */
export const machine = ({ log, commitIndex }: Server): List<string> =>
  log.take(commitIndex).map(({ command }) => command);
