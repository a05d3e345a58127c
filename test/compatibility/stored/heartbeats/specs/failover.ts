import { connect, createServer } from 'node:net';
import { inEveryOrder, integer, invariant, type Spec, spec } from 'holds';

const BEAT = 50;

/** The backup counts the beats that it has missed, so no timer shows how long it waits. */
const parameters = { missedBeats: integer(10, { from: 10, to: 600 }) };

/** A node accepts a write if it believes that it leads. */
function replica(leads: () => boolean) {
  const writes: string[] = [];
  return { writes, write: () => leads() && writes.push('write') };
}

function backup(_: unknown, { missedBeats }: { missedBeats: number }) {
  let missed = 0;
  let leads = false;
  createServer((socket) => {
    socket.on('error', () => {});
    socket.on('data', () => {
      missed = 0;
    });
  }).listen(3000);
  const watch = setInterval(() => {
    leads = ++missed > missedBeats;
    if (leads) clearInterval(watch);
  }, BEAT);
  return replica(() => leads);
}

function primary() {
  const socket = connect(3000, 'backup.invalid').on('error', () => {});
  setInterval(() => socket.write('beat'), BEAT);
  return replica(() => true);
}

const model = inEveryOrder({
  name: 'failover',
  parameters,
  network: true,
  tasks: { backup, primary },
});

const PROPERTY = 'only one node accepts writes';

export const failover: Spec = spec(model, {
  about: 'a backup takes over from a primary that never steps down',
  scopes: { 'no deviation': { preemptions: 0 } },
  pausing: ['primary'],
  properties: [
    invariant(PROPERTY, ({ backup, primary }) => !backup.writes?.length || !primary.writes?.length),
  ],
  variants: {
    'short-waits': { set: { partition: 1 }, violates: PROPERTY },
    'full-waits': { set: { partition: 1, missedBeats: 160 }, violates: PROPERTY },
    'long-stall': { set: { pause: 1, missedBeats: 600 }, violates: PROPERTY },
  },
});
