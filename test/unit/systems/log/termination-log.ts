import { logOf, type Spec, spec } from '../../../../checker/index.ts';
import { type Message, termination } from './termination.ts';

interface Line {
  readonly event: '<' | '>' | 'd';
  readonly node: number;
  readonly pkt: {
    readonly vc: Readonly<Record<string, number>>;
    readonly rcv: number;
    readonly msg: {
      readonly type: 'tok' | 'pl' | 'trm';
      readonly [field: string]: string | number;
    };
  };
}

const SENDS = { tok: 'pass', pl: 'work', trm: 'announce' };

const terminationSpec: Spec = spec(termination, { about: 'EWD 998', properties: [] });

/** The log of a Java implementation. */
export const terminationLog = logOf(termination, terminationSpec, {
  set: { nodes: 5 },
  names: { node: [0, 1, 2, 3, 4] },
  state: { node: ({ token }) => ({ token: token && { q: token.sum, color: token.color } }) },
  message: (message: Message, { from: snd, to: rcv }) => ({
    snd,
    rcv,
    msg:
      message.kind === 'token'
        ? { type: 'tok', q: message.sum, color: message.color }
        : { type: message.kind === 'work' ? 'pl' : 'trm' },
  }),
  order: ({ pkt }: Line) => Object.values(pkt?.vc ?? {}).reduce((sum, one) => sum + one, 0),
  line({ event, node: process, pkt }: Line) {
    if (event === undefined) return undefined;
    if (event === 'd') return { process, act: 'rest' };
    const { vc: _, ...sent } = pkt;
    const { type, ...token } = pkt.msg;
    const sends = { process, act: SENDS[type], sends: sent };
    // The end is announced to all nodes in one step.
    if (event === '>') return type === 'trm' ? [{ process, sends: sent }, sends] : sends;
    // A node that is active puts the token back, and finds it again.
    return type === 'tok'
      ? [
          { process, receives: sent },
          { process, before: { token } },
        ]
      : { process, receives: sent };
  },
});
