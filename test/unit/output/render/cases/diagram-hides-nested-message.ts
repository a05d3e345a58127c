// A message has a nested field that is too long for a line.
import { each, invariant, spec, vocabulary } from '../../../../../checker/index.ts';

type Metadata = { version: number; status: string; owner: string; last: number };
const { role, protocol, step, send } = vocabulary<
  { kind: 'set'; metadata: Metadata },
  'client' | 'zk'
>();
const client = role<boolean>({
  initial: () => false,
  actions: {
    close: (sent) =>
      !sent &&
      step(
        true,
        send('zk', {
          kind: 'set',
          metadata: { version: 7, status: 'in recovery', owner: 'the second client', last: 0 },
        }),
      ),
  },
});
const zk = role({
  initial: () => ({ rejected: false }),
  on: { set: (_, { metadata }) => step({ rejected: metadata.version !== 0 }) },
});
export const nested = spec(
  protocol({
    name: 'nested',
    roles: () => ({ client: { count: 1, role: client }, zk: { count: 1, role: zk } }),
  }),
  {
    about: 'a message with one nested field',
    properties: [
      invariant(
        'nothing is rejected',
        each('zk', ({ rejected }) => !rejected),
      ),
    ],
  },
);
