/** The recovery of a replicated ledger, after Apache BookKeeper. Its variant loses an entry because a fence has not reached a bookie. */

import { Record, Set } from 'immutable';
import {
  invariant,
  type ProcessId,
  reachable,
  rulebook,
  some,
  spec,
  vocabulary,
} from '../../../../checker/index.ts';

type Message = { kind: 'add' | 'added' | 'fence' | 'fenced' | 'read' | 'found' | 'missing' };
const { role, protocol, step, send, sendAll } = vocabulary<
  Message,
  'writer' | 'recoverer' | 'bookie'
>();
const rules = rulebook({ readFences: (): boolean => true, isQuorum: (n: number) => n >= 2 });

const Writer = Record({ acks: Set<ProcessId>() });
const writer = role({
  initial: ({ all }) => step(Writer(), sendAll(all('bookie'), { kind: 'add' })),
  on: { added: (w, { from }) => step(w.set('acks', w.acks.add(from))) },
});
const Bookie = Record({ hasEntry: false, isFenced: false });
const bookie = role({
  initial: () => Bookie(),
  on: {
    add: (b, { from }) =>
      !b.isFenced && step(b.set('hasEntry', true), send(from, { kind: 'added' })),
    fence: (b, { from }) => step(b.set('isFenced', true), send(from, { kind: 'fenced' })),
    read: (b, { from }) =>
      step(
        rules.readFences() ? b.set('isFenced', true) : b,
        send(from, { kind: b.hasEntry ? 'found' : 'missing' }),
      ),
  },
});
type Phase = 'fencing' | 'reading' | 'closed empty' | 'closed with entry';
const Recoverer = Record({ phase: 'fencing' as Phase, replies: Set<ProcessId>() });
const recoverer = role({
  initial: ({ all }) => step(Recoverer(), sendAll(all('bookie'), { kind: 'fence' })),
  on: {
    fenced: (r, { from }, { all }) =>
      r.phase === 'fencing' &&
      (rules.isQuorum(r.replies.add(from).size)
        ? step(Recoverer({ phase: 'reading' }), sendAll(all('bookie'), { kind: 'read' }))
        : step(r.set('replies', r.replies.add(from)))),
    found: (r) => r.phase === 'reading' && step(Recoverer({ phase: 'closed with entry' })),
    missing: (r, { from }) =>
      r.phase === 'reading' &&
      step(
        rules.isQuorum(r.replies.add(from).size)
          ? Recoverer({ phase: 'closed empty' })
          : r.set('replies', r.replies.add(from)),
      ),
  },
});
const roles = () => ({
  writer: { count: 1, role: writer },
  bookie: { count: 3, role: bookie, symmetric: true },
  recoverer: { count: 1, role: recoverer },
});
export const ledgerFencing = spec(protocol({ name: 'ledger-fencing', rules, roles }), {
  about: 'recovery never cuts off an acknowledged entry',
  properties: [
    invariant('an acknowledged entry is kept', ({ writer, recoverer }) =>
      writer.every((w) => w.acks.size < 2 || recoverer.every((r) => r.phase !== 'closed empty')),
    ),
    reachable(
      'closed empty',
      some('recoverer', (r) => r.phase === 'closed empty'),
    ),
    reachable(
      'acknowledged',
      some('writer', (w) => w.acks.size >= 2),
    ),
  ],
  variants: {
    'reads-do-not-fence': { set: { readFences: false }, violates: 'an acknowledged entry is kept' },
  },
});
