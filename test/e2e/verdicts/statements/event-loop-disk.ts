/** A rule chooses the order of three writes, which later steps complete. */

import {
  each,
  eventLoop,
  invariant,
  rulebook,
  spec,
  vocabulary,
} from '../../../../checker/index.ts';

const { mutableRole, role, protocol, step, send } = vocabulary<
  { kind: 'install' },
  'leader' | 'node'
>();
const rules = rulebook({ snapshotFirst: () => true });
const leader = role({ initial: () => step('sent', send('node', { kind: 'install' })) });
const node = mutableRole({
  replay: eventLoop(),
  initial: () => ({ done: false }),
  view: ({ done }) => ({ done }),
  on: {
    install: async (me, _, { disk }) => {
      const files = rules.snapshotFirst()
        ? ['snapshot', 'term', 'commit']
        : ['term', 'commit', 'snapshot'];
      for (const file of files) await disk.write(file, 7);
      me.done = true;
    },
  },
});
const roles = () => ({ leader: { count: 1, role: leader }, node: { count: 1, role: node } });
export const threeWrites = spec(protocol({ name: 'event-loop-disk', rules, roles }), {
  about: 'three writes in order',
  properties: [
    invariant(
      'a commit has its snapshot',
      each('node', (local) => {
        const { commit = 0, snapshot = 0 } = Object(local).disk;
        return commit <= snapshot;
      }),
    ),
  ],
  variants: { bug: { set: { snapshotFirst: false }, violates: 'a commit has its snapshot' } },
});
