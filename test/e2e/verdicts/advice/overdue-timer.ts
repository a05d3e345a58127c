// There are two leaders only if the holder's timer stays due without firing.

import { invariant, spec, vocabulary } from '../../../../checker/index.ts';

const { role, protocol, step, start } = vocabulary<
  never,
  'holder' | 'rival',
  'giveUp' | 'takeOver'
>();
const holder = role<boolean>({
  initial: () => step(true, start('giveUp', 2)),
  timers: { giveUp: () => step(false) },
});
const rival = role<boolean>({
  initial: () => step(false, start('takeOver', 4)),
  timers: { takeOver: () => step(true) },
});
const roles = () => ({ holder: { count: 1, role: holder }, rival: { count: 1, role: rival } });

export const overdueTimer = spec(protocol({ name: 'overdue', roles }), {
  about: 'a holder gives up before its rival takes over',
  properties: [
    invariant(
      'one leader',
      ({ holder, rival }) => !(holder.includes(true) && rival.includes(true)),
    ),
  ],
});
