/** A spec that holds, and whose strings look like HTML. */

import {
  each,
  invariant,
  reachable,
  type Spec,
  some,
  spec,
  vocabulary,
} from '../../../../../checker/index.ts';

const { role, protocol, step, send } = vocabulary<{ kind: 'ping'; text: string }, 'a' | 'b'>();

const sender = role({
  initial: () => 0,
  actions: {
    go: (sent) =>
      sent < 2 && step(sent + 1, send('b', { kind: 'ping', text: '<i>&amp;</script>' })),
  },
});

const receiver = role({ initial: () => 0, on: { ping: (received) => step(received + 1) } });

const pings = protocol({
  name: 'pings',
  roles: () => ({ a: { count: 1, role: sender }, b: { count: 1, role: receiver } }),
});

export const pingsSpec: Spec = spec(pings, {
  about: 'odd <b>text</b> &amp; more',
  properties: [
    invariant(
      'at most two </script><!-- pings $&',
      each('b', (received) => received <= 2),
    ),
    reachable(
      'a <img src=x> ping',
      some('b', (received) => received === 1),
    ),
  ],
});
