import { anyStep, leadsTo, type Rising, rising, some, spec, vocabulary, weak } from 'holds';

const Term = rising('term');
type Claim = { kind: 'claim'; term: Rising<'term'> };
const { role, protocol, step, sendAll } = vocabulary<Claim, 'node'>();

const node = role({
  initial: () => ({ term: Term.first, leads: false }),
  durable: ['term'],
  actions: {
    stand: ({ term, leads }, { peers }) =>
      !leads && step({ term: term.next, leads: true }, sendAll(peers, { kind: 'claim', term: term.next })),
  },
  on: { claim: (me, { term }) => term > me.term && step({ term, leads: false }) },
});

const election = protocol({ name: 'succession', roles: () => ({ node: { count: 2, role: node } }) });

export const successionSpec = spec(election, {
  about: 'a leader is elected after a crash',
  faults: { crash: 1 },
  rising: { term: 2 },
  properties: [
    leadsTo(
      'a leader is elected',
      ({ node }) => node.every(({ leads }) => !leads),
      some('node', ({ leads }) => leads),
      { fairness: weak(anyStep) },
    ),
  ],
});
