import { connect, createServer } from 'node:net';
import { atEnd, inEveryOrder, type Spec, spec } from 'holds';

const parameters = { isPatient: true };

function server() {
  const state = { reminders: 0 };
  createServer((socket) => socket.on('data', () => state.reminders++)).listen(3000);
  return state;
}

function client(_: unknown, { isPatient }: typeof parameters) {
  const socket = connect(3000, 'server.invalid');
  const remind = () => socket.write('!');
  const wait = isPatient ? 1000 : 750;
  return { snooze: () => void setTimeout(clearInterval, 2500, setInterval(remind, wait)) };
}

const model = inEveryOrder({
  name: 'reminder',
  parameters,
  network: true,
  tasks: { server, client },
});

const PROPERTY = 'there are at most two reminders';

export const reminder: Spec = spec(model, {
  about: 'a client repeats a reminder for a while',
  scopes: { 'no deviation': { preemptions: 0 } },
  properties: [atEnd(PROPERTY, ({ server }) => Number(server.reminders) <= 2)],
  variants: { impatient: { set: { isPatient: false }, violates: PROPERTY } },
});
