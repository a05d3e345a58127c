import {
  adversary,
  eachPair,
  invariant,
  type Spec,
  spec,
  vocabulary,
} from '../../../checker/index.ts';
import type { AdversaryDefinition } from '../../../checker/language/model/adversary/definition.ts';

export type Message = {
  kind: 'propose' | 'vote' | 'prepared' | 'commit' | 'certificate';
  block: unknown;
};
export type Definition = AdversaryDefinition<Message>;
export type Replica = { block: unknown; decided: unknown };

export const { role, mutableRole, protocol, step, send } = vocabulary<
  Message,
  'replica' | 'adversary'
>();

export const voter = role<Replica>({
  initial: () => ({ block: null, decided: null }),
  durable: ['block'],
  on: {
    propose: (me, { block }) =>
      !me.block && step({ ...me, block }, send('adversary', { kind: 'vote', block })),
    certificate: (me, { block }) => step({ ...me, decided: block }),
  },
});

export const forEachBlock = (kind: Message['kind']): Message[] =>
  ['A', 'B'].map((block) => ({ kind, block }));
export const decision = {
  of: 'vote',
  quorum: 3,
  justifies: ({ block }: Message): Message[] => [{ kind: 'certificate', block }],
} as const;
export const traitor = (changes: Partial<Definition> = {}) =>
  adversary<Message>({
    traitors: 1,
    invents: () => forEachBlock('propose'),
    certificates: { decision },
    ...changes,
  });

/** `roles`, `model` and `settings` are untyped, because most tests make them invalid. */
export function voting({
  count = 3,
  replica = voter,
  roles = {},
  model = {},
  settings = {},
  powers = {} as Partial<Definition>,
} = {}): Spec {
  const all = {
    replica: { count, symmetric: true, role: replica },
    adversary: traitor(powers),
    ...roles,
  };
  return spec(protocol({ name: 'voting', roles: () => all, ...model }), {
    about: 'a quorum of votes decides',
    network: 'any',
    properties: [
      invariant(
        'agreement',
        eachPair('replica', (a, b) => !a.decided || !b.decided || a.decided === b.decided),
      ),
    ],
    ...settings,
  });
}

export const withDecision = (changes: object) => ({
  powers: { certificates: { decision: { ...decision, ...changes } } },
});
