// An endless counter that messages carry. It holds on its FIFO network, but not on any network.

import { eachStep, spec, stepInvariant, vocabulary } from '../../../../../checker/index.ts';

type Message = { kind: 'copy'; version: number } | { kind: 'ack' };
const { role, protocol, step, send, sendAll } = vocabulary<Message, 'primary' | 'backup'>();

const primary = role({
  initial: () => ({ version: 0, awaited: 0 }),
  actions: {
    write: ({ version, awaited }, { all }) =>
      awaited === 0 &&
      step(
        { version: version + 1, awaited: 2 },
        sendAll(all('backup'), { kind: 'copy', version: version + 1 }),
      ),
  },
  on: { ack: (me) => step({ ...me, awaited: me.awaited - 1 }) },
});
const backup = role({
  initial: () => ({ stored: 0 }),
  on: { copy: (_, { from, version }) => step({ stored: version }, send(from, { kind: 'ack' })) },
});

const roles = () => ({
  primary: { count: 1, role: primary },
  backup: { count: 2, symmetric: true, role: backup },
});
export const copies = spec(protocol({ name: 'copies', roles }), {
  about: 'a primary copies each version to two backups',
  network: 'fifo',
  properties: [
    stepInvariant(
      'versions rise',
      eachStep('backup', (before, after) => after.stored > before.stored),
    ),
  ],
});
