import { describe, expect, test } from 'vitest';
import { check } from '../../../checker/commands/library/check.ts';
import {
  atEnd,
  inEveryOrder,
  integer,
  invariant,
  reachable,
  spec,
} from '../../../checker/index.ts';
import { run } from '../commands/cli/fake-io.ts';

const createStore = () => ({
  count: 0,
  add() {
    this.count++;
  },
});

const parameters = { maxSteps: integer(3, { from: 0, to: 9 }) };

const tasks = {
  async agent({ store }: { store: { add(): unknown } }, { maxSteps }: { maxSteps: number }) {
    for (let step = 0; step < maxSteps; step++) await store.add();
  },
};

const snapshots = inEveryOrder({
  name: 'agent',
  parameters,
  world: { store: createStore() },
  tasks,
});

const agentSpec = spec(snapshots, {
  about: 'an example',
  properties: ({ maxSteps }) => [
    reachable('all steps count', ({ store }) => store.count === maxSteps),
    invariant('no step is extra', ({ store }) => store.count <= maxSteps),
  ],
});

const liveSpec = spec(
  inEveryOrder({
    name: 'agent',
    parameters,
    world: () => {
      const store = createStore();
      return { store: { add: async () => store.add(), count: async () => store.count } };
    },
    tasks,
  }),
  {
    about: 'an example',
    properties: ({ maxSteps }) => [
      atEnd('all steps count', async ({ store }) => (await store.count()) === maxSteps),
    ],
  },
);

describe.each([
  ['snapshotted', agentSpec],
  ['live', liveSpec],
])("with %s fakes, a user's parameter named maxSteps", (_, subject) => {
  test('keeps its meaning', async () => {
    expect(await check(subject, { set: { maxSteps: 4 } })).toMatchObject({ outcome: 'holds' });
  });

  test('leaves the built-in bound a qualified name', async () => {
    const { diagnostics } = await check(subject, { set: { 'builtIn.maxSteps': 2 } });
    expect(JSON.stringify(diagnostics)).toContain('--set builtIn.maxSteps=4');
  });
});

test.each(['answers', 'interruptions'])('%s is an unknown setting', async (name) => {
  expect(await run(['check', 'agent', '--set', `${name}=1`], [agentSpec])).toMatchObject({
    code: 2,
    err: expect.stringContaining(`There is no parameter of agent named "${name}".`),
  });
});
