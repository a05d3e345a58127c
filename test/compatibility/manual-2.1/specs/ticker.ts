import { atMostOverall, eventLoop, firedTimers, reachable, some, spec, vocabulary } from 'holds';

const { mutableRole, protocol } = vocabulary<never, 'node'>();

const node = mutableRole({
  replay: eventLoop(),
  initial() {
    const ticker = { beats: 0 };
    setInterval(() => ticker.beats++, 100);
    return ticker;
  },
  view: ({ beats }) => ({ beats }),
});

export const tickerSpec = spec(protocol({ name: 'ticker', roles: () => ({ node: { count: 2, role: node } }) }), {
  about: 'four timers may fire in the two nodes together',
  bounds: { timeouts: atMostOverall(4, firedTimers) },
  properties: [reachable('a node beats four times', some('node', ({ beats }) => beats === 4))],
});
