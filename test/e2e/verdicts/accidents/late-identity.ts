import { List } from 'immutable';
import { each, integer, invariant, spec, vocabulary } from '../../../../checker/index.ts';

type Id = { ms: number; sequence: number };
const { role, protocol, step } = vocabulary<never, 'issuer'>();

// An id is a time and a sequence number. The bug: the sequence wraps around without waiting for the next millisecond.
const issuer = (wrap: number) =>
  role({
    initial: () => ({ ms: 0, sequence: 0, issued: List<Id>() }),
    actions: {
      tick: (me) => me.ms < 3 && step({ ...me, ms: me.ms + 1, sequence: 0 }),
      issue: ({ ms, sequence, issued }) =>
        issued.size <= wrap &&
        step({ ms, sequence: (sequence + 1) % wrap, issued: issued.push({ ms, sequence }) }),
    },
  });
const model = protocol({
  name: 'late-identity',
  parameters: { wrap: integer(8, { from: 1, to: 9 }) },
  roles: ({ wrap }) => ({ issuer: { count: 1, role: issuer(wrap) } }),
});

export const lateIdentity = spec(model, {
  about: 'no id is issued twice',
  properties: [
    invariant(
      'ids are unique',
      each('issuer', ({ issued }) => issued.toSet().size === issued.size),
    ),
  ],
});
