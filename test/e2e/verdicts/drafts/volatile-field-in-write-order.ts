// An edit has dropped `voted` from `durable`, so a voter votes twice after a crash. `writeOrder` still names it.
import { invariant, type ProcessId, spec, vocabulary } from 'holds';

type Message = { kind: 'ask' | 'vote' };
const { role, protocol, step, send, sendAll } = vocabulary<Message, 'voter' | 'candidate'>();

const voter = role<{ asked: boolean; voted: ProcessId | null }>({
  initial: () => ({ asked: false, voted: null }),
  durable: ['asked'],
  on: {
    ask: (me, { from }) =>
      me.voted === null && step({ asked: true, voted: from }, send(from, { kind: 'vote' })),
  },
});
const candidate = role({
  initial: ({ all }) => step({ won: false }, sendAll(all('voter'), { kind: 'ask' })),
  durable: 'everything',
  on: { vote: () => step({ won: true }) },
});
const model = protocol({
  name: 'one-vote',
  roles: () => ({ voter: { count: 1, role: voter }, candidate: { count: 2, role: candidate } }),
});

export const oneVote = spec(model, {
  about: 'a voter votes once',
  faults: { crash: 1, restart: 1 },
  crashing: ['voter'],
  writeOrder: { voter: ['voted', 'asked'] },
  properties: [invariant('one winner', ({ candidate }) => candidate.count(({ won }) => won) <= 1)],
});
