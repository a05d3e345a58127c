import { logOf } from '../../../../checker/index.ts';
import type { CompleteLogEvent } from '../../../../checker/systems/log/mapping.ts';
import { lockServer } from '../../../../models/lock-server.ts';
import { lockServerSpec } from '../../../../specs/lock-server.ts';

/** A line of an imagined lock service, in the words of its authors. */
export interface Line {
  readonly host: string;
  readonly event: string;
  readonly from?: string;
  readonly to?: readonly string[];
  readonly phase?: string;
  readonly queue?: readonly string[];
}

/** Their words for the messages of the model. */
const WORDS: Readonly<Record<string, string>> = {
  acquire: 'LOCK',
  granted: 'OK',
  release: 'UNLOCK',
};

export const lockServerLog = logOf(lockServer, lockServerSpec, {
  set: { clients: 2 },
  names: { server: ['s'], client: ['a', 'b'] },
  state: { server: (queue) => ({ queue }), client: (phase) => ({ phase }) },
  message: ({ kind }, { from, to }) => ({ word: WORDS[kind], from, to }),
  line({ host: process, event, from, to = [], phase, queue }: Line) {
    const after = phase === undefined ? { queue } : { phase };
    const [what = '', word] = event.split(' ');
    const sends = to.map((one) => ({
      word: process === 's' ? 'OK' : word,
      from: process,
      to: one,
    }));
    return what === 'got'
      ? { process, receives: { word, from, to: process }, sends, after }
      : { process, act: what, sends, after };
  },
  write({ process, act, receives, sends, after }: CompleteLogEvent): Line {
    const [sent] = sends;
    const to = sends.flatMap((one) => String(Reflect.get(one, 'to')));
    const event =
      receives === undefined
        ? `${act} ${sent && Reflect.get(sent, 'word')}`
        : `got ${Reflect.get(receives, 'word')}`;
    const from = receives && { from: String(Reflect.get(receives, 'from')) };
    return { host: String(process), event, ...from, to, ...after };
  },
});

/** A run in which both want the lock. */
export const RUN: readonly Line[] = [
  { host: 'a', event: 'ask LOCK', to: ['s'], phase: 'waiting' },
  { host: 'b', event: 'ask LOCK', to: ['s'], phase: 'waiting' },
  { host: 's', event: 'got LOCK', from: 'b', to: ['b'], queue: ['b'] },
  { host: 's', event: 'got LOCK', from: 'a', queue: ['b', 'a'] },
  { host: 'b', event: 'got OK', from: 's', phase: 'inside' },
  { host: 'b', event: 'leave UNLOCK', to: ['s'], phase: 'done' },
  { host: 's', event: 'got UNLOCK', from: 'b', to: ['a'], queue: ['a'] },
  { host: 'a', event: 'got OK', from: 's', phase: 'inside' },
];
