import { expect, test } from 'vitest';
import { each, invariant, reachable, some, spec, vocabulary } from '../../../../checker/index.ts';
import { run } from '../../commands/cli/fake-io.ts';
import { roomSpec } from '../../commands/cli/small-specs.ts';

const { role, protocol, step } = vocabulary<{ kind: 'none' }, 'counter'>();

const counter = role({
  initial: () => ({ count: 0, highest: 0 }),
  actions: {
    add: ({ count }) => count < 2 && step({ count: count + 1, highest: count + 1 }),
    reset: (state) => state.count > 0 && step({ ...state, count: 0 }),
    undo: (state) => state.count > 0 && step({ ...state, count: state.count - 1 }),
  },
});

const model = protocol({
  name: 'counter',
  roles: () => ({ counter: { count: 1, role: counter } }),
});

const counterSpec = spec(model, {
  about: 'a counter never falls',
  without: ['reset', 'undo'],
  properties: [
    invariant(
      'the count is the highest so far',
      each('counter', ({ count, highest }) => count === highest),
    ),
    reachable(
      'it counts to two',
      some('counter', ({ count }) => count === 2),
    ),
  ],
  scopes: { ordered: { network: 'fifo' }, unordered: {} },
});

const specs = [counterSpec, { ...roomSpec, without: ['knock'] }];

test.each([
  ['counter', 'HOLDS', 'actions reset and undo'],
  ['counter --details', 'HOLDS', 'actions reset and undo'],
  ['counter --scope ordered', 'HOLDS', 'actions reset and undo'],
  ['counter --max-states 1', 'INCONCLUSIVE', 'actions reset and undo'],
  ['room', 'HOLDS', 'action knock'],
  ['room --set locked=false', 'VIOLATED', 'action knock'],
])(
  'the report of %s names the actions that the spec leaves out',
  async (line, verdict, actions) => {
    const { out } = await run(['check', ...line.split(' ')], specs);
    expect(out).toContain(verdict);
    expect(out.replaceAll(/\s+/g, ' ')).toContain(`The spec leaves out the ${actions}.`);
  },
);
