import { expect, test } from 'vitest';
import { atMostOverall, eachPair, invariant, spec, vocabulary } from '../../../../checker/index.ts';
import { checkCommand } from '../../commands/cli/fake-io.ts';

const { role, protocol, step, sendAll } = vocabulary<{ kind: 'news'; version: number }, 'node'>();
const node = role<{ own: number; seen: number }>({
  initial: () => ({ own: 0, seen: 0 }),
  actions: {
    write: (me, { peers }) =>
      step({ ...me, own: me.own + 1 }, sendAll(peers, { kind: 'news', version: me.own + 1 })),
  },
  on: { news: (me, { version }) => version > me.seen && step({ ...me, seen: version }) },
});
const model = protocol({
  name: 'covering-limit',
  roles: () => ({ node: { count: 2, symmetric: true, role: node } }),
});

const newsSpec = spec(model, {
  about: 'versions without a bound',
  network: 'any',
  properties: [
    invariant(
      'nobody sees the future',
      eachPair('node', (a, b) => a.seen <= b.own),
    ),
  ],
});

test.each([
  ['--max-states', '30', { stopped: 'states', states: 30 }],
  ['--max-seconds', '1', { stopped: 'time' }],
])('%s stops an infinite covering search', async (option, limit, expected) => {
  const { code, out } = await checkCommand(newsSpec, option, limit, '--format', 'json');
  expect(code).toBe(3);
  expect(JSON.parse(out)).toMatchObject(expected);
});

test('a refusal names every bound that reads the network or the faults', async () => {
  const bounded = spec(model, {
    about: 'bounds that this search cannot apply',
    network: 'any',
    properties: [invariant('two nodes', ({ node }) => node.size === 2)],
    bounds: {
      sent: atMostOverall(2, (_, { inFlight }) => inFlight.size),
      nodes: atMostOverall(2, ({ node }) => node.size),
      crashes: atMostOverall(1, (_, { faults }) => faults.crash),
    },
  });
  const { code, err } = await checkCommand(bounded);
  expect(code).toBe(2);
  expect(err.replaceAll(/\s+/g, ' ')).toContain(
    'bound "sent" reads inFlight and bound "crashes" reads faults, which a search with network=any does not represent. Set sent=unlimited,crashes=unlimited,',
  );
});
