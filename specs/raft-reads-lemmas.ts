/**
 * How `models/raft-reads.ts` meets its guarantees. A lemma fails at the faulty step, whereas the harm may need a larger scope. A correct
 * change may break a lemma too: then restate or delete that lemma.
 */
import {
  each,
  eachPair,
  eachStep,
  invariant,
  type Property,
  type SubjectOf,
  stepInvariant,
} from '../checker/index.ts';
import type { raftReadsWithCalls } from './raft-reads-history.ts';
import { anyNetwork } from './raft-scopes.ts';

export const lemmas: readonly Property<SubjectOf<typeof raftReadsWithCalls>>[] = [
  // An answer of an earlier term says nothing of this one.
  invariant(
    'followers have the entries that their leader counts as replicated',
    eachPair('server', (leader, peer, { first, second, world }) => {
      const size = leader.acks.get(second)?.size ?? 0;
      return (
        size === 0 ||
        !world.isUp(first) ||
        peer.term > leader.term ||
        (peer.term === leader.term &&
          peer.log.get(size - 1)?.term === leader.log.get(size - 1)?.term)
      );
    }),
  ),
  // This model computes the commit index from these counts. A leader that stores the index may let them fall.
  stepInvariant(
    'a leader never counts fewer entries as replicated than before',
    eachStep(
      'server',
      (before, { role, acks }, { kind }) =>
        kind !== 'deliver' ||
        role !== 'leader' ||
        before.acks.every(({ size }, peer) => (acks.get(peer)?.size ?? 0) >= size),
    ),
  ),
  // So a server that has missed a message does not depose the leader of the others. Each log that a leader sends ends in its term.
  invariant(
    'a server that hears a leader stays in its term (4.2.3)',
    each(
      'server',
      ({ term, log }, { self, world }) =>
        (world.remaining(self, 'silence') ?? 0) === 0 ||
        log.last()?.term === term ||
        world.faults.restart > 0,
    ),
  ),
];

export const lemmaVariants = {
  // FIFO channels hide this bug.
  'late-answer-replaces-a-newer-one': {
    set: { ...anyNetwork, reads: 'ReadIndex', isLatest: true },
    violates: 'a leader never counts fewer entries as replicated than before',
  },
} as const;
