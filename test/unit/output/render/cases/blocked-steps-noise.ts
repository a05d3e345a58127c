// Two nodes ping forever. One arm of the handler is never taken, which has nothing to do with `done`.
import { eventually, some, spec, vocabulary, weak } from '../../../../../checker/index.ts';

const { role, protocol, step, send, sendAll } = vocabulary<
  { kind: 'ping'; reset: boolean },
  'node'
>();
const node = role({
  initial: ({ peers }) =>
    step({ done: false, odd: false }, sendAll(peers, { kind: 'ping', reset: false })),
  on: {
    ping: (me, { from, reset }) =>
      reset
        ? step({ ...me, odd: false })
        : step({ ...me, odd: !me.odd }, send(from, { kind: 'ping', reset })),
  },
});
export const endlessPing = spec(
  protocol({ name: 'blocked-steps-noise', roles: () => ({ node: { count: 2, role: node } }) }),
  {
    about: 'two nodes ping forever',
    properties: [
      eventually(
        'done',
        some('node', ({ done }) => done),
        { fairness: weak('deliver') },
      ),
    ],
  },
);
