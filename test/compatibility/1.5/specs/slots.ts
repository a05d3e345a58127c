import {
  anyStep,
  eventually,
  integer,
  randomTicks,
  type Spec,
  some,
  spec,
  vocabulary,
  weak,
} from '../checker/index.ts';

type Station = 'waiting' | 'sending' | 'collided' | 'done';

const { role, protocol, step, sendAll, start } = vocabulary<
  { readonly kind: 'frame' },
  'station',
  'backoff' | 'listen'
>();

const station = (slots: number, redraws: boolean) =>
  role<Station>({
    initial: () => step('waiting', start('backoff', randomTicks(1, slots))),
    on: { frame: (at) => at === 'sending' && step('collided') },
    timers: {
      backoff: (_, { peers }) =>
        step('sending', sendAll(peers, { kind: 'frame' }), start('listen', 1)),
      listen: (at) => {
        if (at === 'sending') return step('done');
        return step('waiting', start('backoff', redraws ? randomTicks(1, slots) : 1));
      },
    },
  });

const model = protocol({
  name: 'slots',
  parameters: { slots: integer(3, { from: 2, to: 4 }), redraws: true },
  roles: ({ slots, redraws }) => ({ station: { count: 2, role: station(slots, redraws) } }),
});

const SENDS = 'a frame gets through';

export const slotsSpec: Spec = spec(model, {
  about: 'two stations draw a slot after each collision',
  synchronous: true,
  properties: [
    eventually(
      SENDS,
      some('station', (at) => at === 'done'),
      { fairness: weak(anyStep), probability: 1 },
    ),
  ],
  variants: { 'draws-once': { set: { redraws: false }, violates: SENDS } },
});
