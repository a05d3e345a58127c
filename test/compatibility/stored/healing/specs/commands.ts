import { connect, createServer } from 'node:net';
import { atEnd, inEveryOrder, type Spec, spec } from 'holds';

const parameters = { checksAge: true };

/** A command has the time at which it was sent. The server should ignore one that is older than a minute. */
function server(_: unknown, { checksAge }: typeof parameters) {
  const state = { isLate: false, isRead: false };
  createServer((socket) => {
    let text = '';
    socket.on('error', () => {});
    socket.on('data', (bytes) => {
      text += bytes;
      const isOld = text.endsWith('\n') && Date.now() - Number(text) > 60_000;
      if (isOld && !checksAge) state.isLate = true;
    });
  }).listen(3000);
  return {
    state,
    read() {
      state.isRead = state.isLate;
    },
  };
}

function client() {
  const socket = connect(3000, 'server.invalid').on('error', () => {});
  return { send: () => void socket.write(`${Date.now()}\n`) };
}

const model = inEveryOrder({
  name: 'commands',
  parameters,
  network: { settle: 5000 },
  tasks: { client, server },
});

const PROPERTY = 'no old command shows';

export const commands: Spec = spec(model, {
  about: 'a command that a partition has held arrives within the deadline',
  scopes: { 'no deviation': { partition: 1, preemptions: 0 } },
  properties: [atEnd(PROPERTY, ({ server }) => !server.state?.isRead)],
  variants: { 'held-write': { set: { checksAge: false }, violates: PROPERTY } },
});
