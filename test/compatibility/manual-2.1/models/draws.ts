import { atRandom, randomTicks, vocabulary } from 'holds';

const { role, step, send, start } = vocabulary<{ kind: 'rumour' }, 'node', 'gossip'>();
const wait = start('gossip', randomTicks(2, 3));

export const node = role<null>({
  initial: () => step(null, wait),
  timers: { gossip: (me, { peers }) => atRandom(peers.map((to) => step(me, send(to, { kind: 'rumour' }), wait))) },
});
