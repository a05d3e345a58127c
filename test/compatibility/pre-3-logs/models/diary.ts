import { type Rising, rising, vocabulary } from '../checker/index.ts';

export type Time = Rising<'time'>;
export const Time = rising('time');

interface Entry {
  readonly kind: 'entry';
  readonly at: Time;
}

const { role, protocol, step, sendAll } = vocabulary<Entry, 'writer', never, Time>();

/** Each writer tells the other the time of an entry, and keeps the latest that it has heard of. */
export const diary = protocol({
  name: 'diary',
  roles: () => ({
    writer: {
      count: 2,
      role: role<Time>({
        clock: Time,
        initial: () => Time.none,
        actions: {
          write: (heard, { now, peers }) =>
            heard < now && step(now, sendAll(peers, { kind: 'entry', at: now })),
        },
        on: { entry: (heard, { at }) => at > heard && step(at) },
      }),
    },
  }),
});
