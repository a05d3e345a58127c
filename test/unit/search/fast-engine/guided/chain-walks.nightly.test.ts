import { expect, test } from 'vitest';
import {
  each,
  invariant,
  leadsTo,
  type Spec,
  spec,
  vocabulary,
  weak,
} from '../../../../../checker/index.ts';
import { configure } from '../../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../../checker/search/check.ts';
import { searching } from '../../../../oracles/reference/agreement.ts';

const { protocol, role, sendAll, step } = vocabulary<{ readonly kind: 'write' }, 'node'>();

async function outcomeOfWalks(checked: Spec) {
  const round = { kind: 'chains', maxEffort: 40_000 } as const;
  const options = { round, purpose: 'partial round', limits: { states: 1_000_000 } } as const;
  return (await checkConfiguration(configure(checked), searching('random', options))).outcome;
}

test.each([0, 3])('some walks take alternative %i of an action every time', async (failing) => {
  const node = role({
    initial: () => ({ calls: 0, failures: 0 }),
    actions: {
      call: ({ calls, failures }) =>
        [0, 1, 2, 3].map((outcome) =>
          step({ calls: calls + 1, failures: outcome === failing ? failures + 1 : 0 }),
        ),
    },
  });
  const model = protocol({ name: 'retries', roles: () => ({ node: { count: 1, role: node } }) });
  const retries = spec(model, {
    about: 'a call can fail many times in a row',
    properties: [
      invariant(
        'the retries suffice',
        each('node', ({ failures }) => failures < 15),
      ),
    ],
  });
  expect(await outcomeOfWalks(retries)).toBe('violated');
});

const replica = role({
  initial: () => ({ sent: 0, received: 0 }),
  actions: {
    write: (me, { peers }) => step({ ...me, sent: me.sent + 1 }, sendAll(peers, { kind: 'write' })),
  },
  on: { write: (me) => step({ ...me, received: me.received + 1 }) },
});
const replicas = protocol({
  name: 'replicas',
  roles: () => ({ node: { count: 6, role: replica } }),
});

test('a partition cuts off one replica while the others keep up', async () => {
  const partitioned = spec(replicas, {
    about: 'one replica can miss the writes of all others',
    properties: [
      invariant('nobody is cut off', ({ node }) => {
        const cutOff = node.count(({ received }) => received === 0);
        const busy = node.count(({ sent, received }) => sent > 0 && received >= 10);
        return cutOff !== 1 || busy !== 5;
      }),
    ],
  });
  expect(await outcomeOfWalks(partitioned)).toBe('violated');
});

test('a walk delivers its delayed messages at the end, so that it can stop fairly', async () => {
  const lagging = spec(replicas, {
    about: 'nothing forces the replicas to keep writing',
    properties: [
      leadsTo(
        'a lag is followed by many writes',
        ({ node }) => {
          const counts = node.map(({ sent, received }) => sent + received);
          return counts.max()! - counts.min()! >= 12;
        },
        ({ node }) => node.some(({ sent }) => sent > 1000),
        { fairness: weak('deliver') },
      ),
    ],
  });
  expect(await outcomeOfWalks(lagging)).toBe('violated');
});
