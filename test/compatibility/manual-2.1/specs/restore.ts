import { each, invariant, rulebook, spec, vocabulary } from 'holds';

const { role, protocol, step, send } = vocabulary<
  { kind: 'id'; id: number },
  'issuer' | 'client'
>();

/** The number of ids that may be issued between two backups. */
const MARGIN = 2;
const rules = rulebook({ afterRestore: (backup: number) => backup + MARGIN });

const issuer = role({
  initial: () => ({ next: 0, backup: 0 }),
  durable: ['next', 'backup'],
  recover: (me) => [step(me), step({ ...me, next: rules.afterRestore(me.backup) })],
  actions: {
    takeBackup: (me) => step({ ...me, backup: me.next }),
    issue: (me) =>
      me.next < Math.min(me.backup + MARGIN, 4) &&
      step({ ...me, next: me.next + 1 }, send('client', { kind: 'id', id: me.next })),
  },
});
const client = role<readonly number[]>({
  initial: () => step([]),
  on: { id: (ids, { id }) => step([...ids, id]) },
});
const roles = () => ({ issuer: { count: 1, role: issuer }, client: { count: 1, role: client } });

export const restore = spec(protocol({ name: 'restore', rules, roles }), {
  about: 'after a restore, an issuer skips the ids that it may have used',
  faults: { crash: 1, restart: 1 },
  crashing: ['issuer'],
  properties: [
    invariant(
      'ids are unique',
      each('client', (ids) => new Set(ids).size === ids.length),
    ),
  ],
  variants: {
    'plain-restore': { set: { afterRestore: (backup) => backup }, violates: 'ids are unique' },
  },
});
