import {
  each,
  eventuallyAlways,
  type Spec,
  spec,
  vocabulary,
  weak,
} from '../../../../../checker/index.ts';

const { role, protocol, step } = vocabulary<never, 'client'>();
const client = role({
  initial: () => ({ connected: true, hasLogged: false }),
  actions: {
    drop: (me) => me.connected && step({ ...me, connected: false }),
    log: (me) => !me.hasLogged && step({ ...me, hasLogged: true }),
  },
});

export const stuck: Spec = spec(
  protocol({
    name: 'useless-fairness-advice',
    roles: () => ({ client: { count: 1, role: client } }),
  }),
  {
    about: 'a client never reconnects',
    properties: [
      eventuallyAlways(
        'connected',
        each('client', ({ connected }) => connected),
        { fairness: weak('drop') },
      ),
    ],
  },
);
