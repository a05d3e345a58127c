// Two-phase commit with seven symmetric shards and a crash.
import { invariant, type ProcessId, reachable, spec, vocabulary } from 'holds';
import { Set } from 'immutable';

const N = 7;
type Message =
  | { kind: 'prepare' }
  | { kind: 'vote'; yes: boolean }
  | { kind: 'outcome'; commit: boolean };
const { role, protocol, step, send, sendAll } = vocabulary<Message, 'boss' | 'shard'>();

const boss = role<{ phase: 'new' | 'voting' | 'committed' | 'aborted'; yes: Set<ProcessId> }>({
  initial: () => ({ phase: 'new', yes: Set() }),
  durable: 'everything',
  actions: {
    begin: (b, { all }) =>
      b.phase === 'new' &&
      step({ ...b, phase: 'voting' }, sendAll(all('shard'), { kind: 'prepare' })),
  },
  on: {
    vote: (b, { from, yes }, { all }) => {
      if (b.phase !== 'voting') return false;
      if (!yes)
        return step(
          { ...b, phase: 'aborted' },
          sendAll(all('shard'), { kind: 'outcome', commit: false }),
        );
      const votes = b.yes.add(from);
      return votes.size === N
        ? step(
            { phase: 'committed', yes: votes },
            sendAll(all('shard'), { kind: 'outcome', commit: true }),
          )
        : step({ ...b, yes: votes });
    },
  },
});

const shard = role<{ at: 'working' | 'prepared' | 'committed' | 'aborted' }>({
  initial: () => ({ at: 'working' }),
  durable: 'everything',
  on: {
    prepare: (s) =>
      s.at === 'working' && [
        step({ at: 'prepared' }, send('boss', { kind: 'vote', yes: true })),
        step({ at: 'aborted' }, send('boss', { kind: 'vote', yes: false })),
      ],
    outcome: (_, { commit }) => step({ at: commit ? 'committed' : 'aborted' }),
  },
});

const model = protocol({
  name: 'commit',
  roles: () => ({
    boss: { count: 1, role: boss },
    shard: { count: N, role: shard, symmetric: true },
  }),
});

export const commitSpec = spec(model, {
  about: 'atomic',
  faults: { crash: 1 },
  properties: [
    invariant(
      'atomic',
      ({ shard }) =>
        !(shard.some((s) => s.at === 'committed') && shard.some((s) => s.at === 'aborted')),
    ),
    reachable('commit', ({ shard }) => shard.every((s) => s.at === 'committed')),
  ],
});
