/** The checks of these programs on the in-memory network. */

import net from 'node:net';
import { check } from '../../../checker/commands/library/check.ts';
import { atEnd, inEveryOrder, spec } from '../../../checker/index.ts';
import { checkNodes, ignore, PORT } from '../../unit/async/network/support.ts';
import { cache, type Dial, echo, failOver, member, registry, relay, writer } from './programs.ts';

const dialNode: Dial = (host) => net.connect(PORT, `${host}.invalid`).on('error', ignore);

/** The events of a member that is evicted although it has left in time. */
export const WRONG = ['join', 'connected', 'evicted', 'leave'];

/** The milliseconds within which a client must fail over. */
export const SETTLE = 4000;

export function checkHeldWrite(isFixed: boolean, partition: number) {
  const seen = { stored: 0, confirmed: 0 };
  const tasks = {
    cache: () => void cache(Object.assign(seen, { stored: 0, confirmed: 0 }), isFixed).listen(PORT),
    relay: () => void relay(dialNode).listen(PORT),
    app() {
      const put = writer(seen, dialNode);
      return { first: put, second: put };
    },
  };
  const set = { partition, preemptions: 0 };
  return checkNodes(tasks, () => seen.stored >= seen.confirmed, set);
}

export function checkPausedRegistry(pause: number) {
  const events: string[] = [];
  const note = (event: string) => void events.push(event);
  const tasks = {
    registry() {
      events.length = 0;
      registry(net, note).listen(PORT);
    },
    member: () => ({ visit: member(dialNode, note) }),
  };
  const isRight = () => events.join() !== WRONG.join();
  return checkNodes(tasks, isRight, { pause, preemptions: 0 });
}

export function checkFailover(isFixed: boolean, silentBreaks: boolean) {
  const model = inEveryOrder({
    name: 'failover',
    network: { settle: SETTLE, silentBreaks },
    tasks: {
      primary: () => void echo().listen(PORT),
      backup: () => void echo().listen(PORT),
      client() {
        const seen = { host: '' };
        failOver(seen, dialNode, isFixed);
        return { seen, look: ignore };
      },
    },
  });
  const failover = spec(model, {
    about: 'a client fails over',
    faults: { crash: 1 },
    crashing: ['primary'],
    properties: [
      atEnd(
        'it uses a live server',
        ({ primary, client }) => primary.at !== 'down' || client.seen?.host === 'backup',
      ),
    ],
  });
  return check(failover, { set: { preemptions: 0 } });
}
