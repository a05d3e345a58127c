import { expect, test } from 'vitest';
import { each, invariant, spec, vocabulary } from '../../../../checker/index.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { traceToText } from '../../../../checker/output/render/trace-text.ts';
import { findTrace } from '../../search/trace/search.ts';
import { traceToSvg } from './trace-to-svg.ts';

const { role, protocol, step, send, close } = vocabulary<
  { kind: 'put'; n: number } | { kind: 'ok' },
  'client' | 'server'
>();

const client = role({
  initial: () => 0,
  actions: {
    first: (at) => at === 0 && step(1, send('server', { kind: 'put', n: 1 })),
    again: (at) => at === 1 && step(2, close('server'), send('server', { kind: 'put', n: 2 })),
  },
  on: { ok: (at) => step(at) },
});
const server = role<readonly number[]>({
  initial: () => [],
  on: { put: (seen, { from, n }) => step([...seen, n], send(from, { kind: 'ok' })) },
});
const roles = () => ({ client: { count: 1, role: client }, server: { count: 1, role: server } });

const overtaking = spec(protocol({ name: 'overtaking', roles }), {
  about: 'a new connection overtakes a closed one',
  network: 'fifo',
  connections: 'all',
  faults: { overtake: 1 },
  properties: [
    invariant(
      'in order',
      each('server', (seen) => seen.join() !== '2,1'),
    ),
  ],
});

test('a trace shows a close, an overtaken connection, and the reply that it loses', () => {
  const trace = findTrace(configure(overtaking), 'in order');
  expect(traceToText(trace)).toMatchInlineSnapshot(`
    "overtaking: 5 steps

       1  client  first: 0 → 1
       2  client  again: 1 → 2, closes its connection to server
       3  server  is slow to read its old connection to client
       4  server  receives put {n 2} from client (step 2): + [2]; sends ok to client (has not arrived)
       5  server  receives put {n 1} from client on an overtaken connection (step 1): + [1]
                  sends ok to client (lost on a broken connection)

    Violated: in order
      server [2, 1]
    "
  `);
  expect(traceToSvg(trace).match(/>×</g)).toHaveLength(1);
});
