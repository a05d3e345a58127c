/** The panels with which the diagrams of both membership specs open. */
import type { Set } from 'immutable';
import { cells, eachStep, type ProcessId } from '../checker/index.ts';
import { type Entry, isCommand, type Log, type Server } from '../models/raft-membership.ts';
import { type About, latestConfiguration, type Membership } from './raft-membership-history.ts';

/** A group of members by their numbers, such as {1,2,3}. */
const groupText = (members: Set<ProcessId>): string =>
  `{${members
    .toList()
    .map((one) => String(one).replace('server-', ''))
    .sort()
    .join()}}`;

function entryText(entry: Entry, at: number, log: Log): string {
  if (entry.configuration === null) return isCommand(entry, at, log) ? 'command' : 'blank';
  const [members = '', next] = entry.configuration.map(groupText);
  return next === undefined ? members : `joint: old ${members}, new ${next}`;
}

/** The majorities that a server needs by the latest configuration in its log, even if a bug makes it use another. */
const quorumText = (log: Log): string | undefined =>
  latestConfiguration(log)
    ?.map((members) => `a majority of ${groupText(members)}`)
    .join(' and ');

/** A step of one server that gets a frame. While the first leader is down, its role is the initial one, so a crash elects nobody. */
const milestone = (happens: (before: Server, after: Server) => boolean) =>
  eachStep<Membership, 'server'>(
    'server',
    (before, after, { kind }) => kind !== 'crash' && happens(before, after),
  );

const appends = (isOfKind: typeof isCommand) =>
  milestone(
    ({ term, log }, after) =>
      after.role === 'leader' &&
      after.term === term &&
      after.log.count(isOfKind) > log.count(isOfKind),
  );

export const storyboard = {
  milestones: {
    'becomes leader': milestone(
      (before, after) => before.role !== 'leader' && after.role === 'leader',
    ),
    'changes the members': appends(({ configuration }) => configuration !== null),
    'accepts a command': appends(isCommand),
    'commits entries': milestone((before, after) => after.commitIndex > before.commitIndex),
    restarts: eachStep<Membership, 'server'>('server', (_, __, { kind }) => kind === 'restart'),
  },
  shows: {
    server({ role, term, votedFor, log, commitIndex }: Server, { self, world }: About) {
      const isUp = world.isUp(self);
      return {
        leader: isUp && role === 'leader',
        term,
        'votes for': votedFor,
        log: cells(log.map(entryText), commitIndex),
        'correct quorum:': isUp && role !== 'follower' && quorumText(log),
      };
    },
  },
};
