// A bound on the writes, which need not happen, leaves convergence undecided.

import { atMost, eventuallyAlways, spec, vocabulary, weak } from '../../../../checker/index.ts';

const { role, protocol, step, send } = vocabulary<
  { kind: 'copy'; version: number },
  'primary' | 'backup'
>();
const primary = role<number>({
  initial: () => 0,
  actions: {
    write: (version) => step(version + 1, send('backup', { kind: 'copy', version: version + 1 })),
  },
});
const backup = role<number>({
  initial: () => 0,
  on: { copy: (mine, { version }) => step(Math.max(mine, version)) },
});
const roles = () => ({ primary: { count: 1, role: primary }, backup: { count: 1, role: backup } });

export const boundOnRequests = spec(protocol({ name: 'bounded-writes', roles }), {
  about: 'a backup converges once the writes end',
  bounds: { writes: atMost(2, 'primary', (version) => version) },
  properties: [
    eventuallyAlways(
      'the copies agree',
      ({ primary, backup }) => primary.first() === backup.first(),
      { fairness: weak('deliver') },
    ),
  ],
});
