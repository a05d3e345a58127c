import { expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import {
  atMostOverall,
  each,
  eventLoop,
  firedTimers,
  invariant,
  spec,
  vocabulary,
} from '../../../../checker/index.ts';

const { mutableRole, protocol } = vocabulary<never, 'node'>();

test('a property reads the field disk, and a timer budget is declared outside its spec', async () => {
  const node = mutableRole({
    replay: eventLoop(),
    initial: () => ({ begun: false }),
    view: ({ begun }) => ({ begun }),
    actions: {
      install: async (me, { disk, when }) => {
        when(!me.begun);
        me.begun = true;
        for (const file of ['commit', 'snapshot']) await disk.write(file, 7);
      },
    },
  });
  const timeouts = atMostOverall(2, firedTimers);
  const model = protocol({ name: 'writes', roles: () => ({ node: { count: 1, role: node } }) });
  const writes = spec(model, {
    about: 'two writes in the wrong order',
    bounds: { timeouts },
    properties: [
      invariant(
        'a commit has its snapshot',
        each('node', ({ disk }) => (disk['commit'] ?? 0) <= (disk['snapshot'] ?? 0)),
      ),
    ],
  });
  expect(await check(writes)).toMatchObject({ outcome: 'violated' });
  expect(await check(writes, { engine: 'reference' })).toMatchObject({ outcome: 'violated' });
});
