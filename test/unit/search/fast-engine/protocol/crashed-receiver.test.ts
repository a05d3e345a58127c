// Random protocols seldom have messages in flight to both a crashed and a running process when a second kind of fault happens.

import { expect, test } from 'vitest';
import { reachable, spec, vocabulary } from '../../../../../checker/index.ts';
import { configure } from '../../../../../checker/language/spec/configuration.ts';
import { expectAgreementOf } from '../../../../oracles/reference/agreement.ts';
import { searchSpec } from '../../search-spec.ts';

const { role, protocol, step, sendAll, start } = vocabulary<{ kind: 'ping' }, 'node', 'timeout'>();

const node = role<string>({
  initial: () => 'ready',
  durable: 'everything',
  actions: {
    ping: (at, { peers }) =>
      at === 'ready' && step('waiting', sendAll(peers, { kind: 'ping' }), start('timeout', 1)),
  },
  on: { ping: () => step('pinged') },
  timers: { timeout: (at) => step(at) },
});

const model = protocol({ name: 'ping', roles: () => ({ node: { count: 2, role: node } }) });

test.each([
  ['a late tick', { synchronous: true, faults: { crash: 1, late: 1 } }],
  ['a partition', { faults: { crash: 1, partition: 1 } }],
])(
  'the engines agree on what %s does to a message for a crashed process',
  async (_, environment) => {
    const pings = spec(model, {
      about: 'two nodes ping each other',
      ...environment,
      properties: [reachable('both are pinged', ({ node }) => node.every((at) => at === 'pinged'))],
    });
    expect(await searchSpec(pings)).toMatchObject({ properties: [{ status: 'reached' }] });
    await expectAgreementOf(configure(pings));
  },
);
