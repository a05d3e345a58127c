// A correct protocol, whose heartbeats and their replies pile up.
import { invariant, spec, vocabulary } from 'holds';

type Message = { kind: 'beat' | 'seen'; length: number };
const { role, protocol, step, send, sendAll } = vocabulary<Message, 'primary' | 'replica'>();

const primary = role({
  initial: () => ({ length: 0, seen: 0 }),
  actions: {
    append: (me) => me.length < 2 && step({ ...me, length: me.length + 1 }),
    beat: (me, { all }) => step(me, sendAll(all('replica'), { kind: 'beat', length: me.length })),
  },
  on: { seen: (me, { length }) => step({ ...me, seen: Math.max(me.seen, length) }) },
});
const replica = role({
  initial: () => ({ length: 0 }),
  on: {
    beat: (me, { from, length }) =>
      step({ length: Math.max(me.length, length) }, send(from, { kind: 'seen', length })),
  },
});
const roles = () => ({
  primary: { count: 1, role: primary },
  replica: { count: 2, role: replica },
});

export const endlessCopies = spec(protocol({ name: 'endless-copies', roles }), {
  about: 'a primary announces its length in heartbeats',
  properties: [
    invariant('some replica has what was seen', ({ primary, replica }) =>
      primary.every(({ seen }) => replica.some(({ length }) => length >= seen)),
    ),
  ],
});
