import { invariant, reachable, type Spec, spec, vocabulary } from '../checker/index.ts';
import { Device, Server } from '../src/notes.ts';

type Message =
  | { kind: 'push'; note: string }
  | { kind: 'pull'; since: number }
  | { kind: 'changes'; notes: string[]; cursor: number };

const { mutableRole, protocol } = vocabulary<Message, 'server' | 'device'>();

const server = (sendsAll: boolean) =>
  mutableRole({
    initial: () => new Server(),
    durable: ['notes'],
    on: {
      push(s, { from, note }, { send }) {
        s.notes.push(note);
        const notes = sendsAll ? s.notes : [note];
        send(from, { kind: 'changes', notes, cursor: s.notes.length });
      },
      pull(s, { from, since }, { send }) {
        send(from, { kind: 'changes', notes: s.notes.slice(since), cursor: s.notes.length });
      },
    },
  });

const device = mutableRole({
  initial: () => new Device(),
  unordered: true,
  durable: ['notes', 'cursor'],
  actions: {
    write(d, { self, send, when }) {
      when(!d.isBusy && !d.hasWritten);
      d.isBusy = true;
      d.hasWritten = true;
      send('server', { kind: 'push', note: `note of ${self}` });
    },
    pull(d, { send, when }) {
      when(!d.isBusy);
      d.isBusy = true;
      send('server', { kind: 'pull', since: d.cursor.position });
    },
  },
  on: { changes: (d, { notes, cursor }) => d.receive(notes, cursor) },
});

const notes = protocol({
  name: 'notes',
  parameters: { sendsAll: true },
  roles: ({ sendsAll }) => ({
    server: { count: 1, role: server(sendsAll) },
    device: { count: 2, role: device },
  }),
});

export const notesSpec: Spec = spec(notes, {
  about: 'devices sync notes through a server, as classes without a view',
  properties: [
    invariant('a device has every note up to its cursor', ({ server, device }) =>
      server.every((s) =>
        device.every((d) => d.notes.isSuperset(s.notes.slice(0, d.cursor.position))),
      ),
    ),
    reachable('both have both notes', ({ device }) => device.every((d) => d.notes.size === 2)),
  ],
  scopes: { 'no faults': {}, 'a crash': { crash: 1 } },
  normalRun: 'both have both notes',
  variants: {
    'sends-one': { set: { sendsAll: false }, violates: 'a device has every note up to its cursor' },
  },
});
