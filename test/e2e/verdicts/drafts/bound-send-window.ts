// A sender's test is off by one, so it sends a third packet. The bound on messages in flight equals the window.
import { invariant, messagesInFlight, spec, vocabulary } from 'holds';

const WINDOW = 2;
const { role, protocol, step, send } = vocabulary<
  { kind: 'data'; n: number } | { kind: 'ack' },
  'sender' | 'receiver'
>();

const sender = role<{ sent: number; acked: number }>({
  initial: () => ({ sent: 0, acked: 0 }),
  actions: {
    send: (me) =>
      me.sent < 6 &&
      me.sent - me.acked <= WINDOW &&
      step({ ...me, sent: me.sent + 1 }, send('receiver', { kind: 'data', n: me.sent })),
  },
  on: { ack: (me) => step({ ...me, acked: me.acked + 1 }) },
});
const receiver = role<null>({
  initial: () => null,
  on: { data: (me) => step(me, send('sender', { kind: 'ack' })) },
});

export const windowSpec = spec(
  protocol({
    name: 'send-window',
    roles: () => ({ sender: { count: 1, role: sender }, receiver: { count: 1, role: receiver } }),
  }),
  {
    about: 'a sliding window',
    bounds: { inFlight: messagesInFlight(WINDOW) },
    properties: [
      invariant('the window is respected', ({ sender }) =>
        sender.every(({ sent, acked }) => sent - acked <= WINDOW),
      ),
    ],
  },
);
