import { each, invariant, rulebook, spec, vocabulary } from 'holds';

type Message = { kind: 'row'; version: number } | { kind: 'schema'; version: number };
const { role, protocol, step, send } = vocabulary<Message, 'source' | 'relay' | 'replica'>();
const rules = rulebook({ mayApply: (row: number, schema: number) => row <= schema });

const source = role({
  initial: () => 1,
  actions: {
    migrate: (version) =>
      version <= 2 &&
      step(
        version + 1,
        send('relay', { kind: 'schema', version }),
        send('replica', { kind: 'row', version }),
      ),
  },
});
const relay = role<'ready'>({
  initial: () => 'ready',
  on: { schema: (me, { version }) => step(me, send('replica', { kind: 'schema', version })) },
});
const replica = role({
  initial: () => ({ schema: 0, row: 0, applied: 0 }),
  on: {
    schema: (me, { version }) => step({ ...me, schema: version }),
    row: (me, { version }) => step({ ...me, row: version }),
  },
  actions: { apply: (me) => rules.mayApply(me.row, me.schema) && step({ ...me, applied: me.row }) },
});
const roles = () => ({
  source: { count: 1, role: source },
  relay: { count: 1, role: relay },
  replica: { count: 1, role: replica },
});

export const streams = spec(protocol({ name: 'streams', rules, roles }), {
  about: 'a replica receives rows and schemas in separate streams',
  network: 'fifo',
  crashing: ['source', 'replica'],
  properties: [
    invariant(
      'a row has its schema',
      each('replica', ({ applied, schema }) => applied <= schema),
    ),
  ],
  variants: { 'assumes-one-order': { set: { mayApply: true }, violates: 'a row has its schema' } },
});
