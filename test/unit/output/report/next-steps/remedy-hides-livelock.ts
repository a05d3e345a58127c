// A livelock that any bound on the epochs hides.

import { anyStep, eventually, some, spec, vocabulary, weak } from '../../../../../checker/index.ts';

const { role, protocol, step, sendAll } = vocabulary<{ kind: 'claim'; epoch: number }, 'node'>();
const node = role({
  initial: ({ self, all, peers }) =>
    step(
      { epoch: 0, settled: false },
      all('node').indexOf(self) === 0 && sendAll(peers, { kind: 'claim', epoch: 1 }),
    ),
  on: {
    claim: (me, { epoch }, { peers }) =>
      step({ ...me, epoch }, sendAll(peers, { kind: 'claim', epoch: epoch + 1 })),
  },
});
const model = protocol({ name: 'outbid', roles: () => ({ node: { count: 2, role: node } }) });
const fairness = weak(anyStep);

export const outbid = spec(model, {
  name: 'outbid-before',
  about: 'two nodes outbid each other forever',
  properties: [
    eventually(
      'settles',
      some('node', (n) => n.settled),
      { fairness },
    ),
  ],
});
