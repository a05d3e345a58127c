import { invariant, reachable, spec, vocabulary } from 'holds';

class Server {
  notes: string[] = [];
}

class Device {
  notes = new Set<string>();
  cursor = 0;
  hasWritten = false;
  isBusy = false;

  receive(notes: string[], cursor: number) {
    for (const note of notes) this.notes.add(note);
    this.cursor = cursor;
    this.isBusy = false;
  }

  hasAll(notes: string[]) {
    return notes.every((note) => this.notes.has(note));
  }
}

type Message =
  | { kind: 'push'; note: string }
  | { kind: 'pull'; since: number }
  | { kind: 'changes'; notes: string[]; cursor: number };

const { mutableRole, protocol } = vocabulary<Message, 'server' | 'device'>();

const server = mutableRole({
  initial: () => new Server(),
  view: 'object',
  on: {
    push(s, { from, note }, { send }) {
      s.notes.push(note);
      send(from, { kind: 'changes', notes: s.notes, cursor: s.notes.length });
    },
    pull(s, { from, since }, { send }) {
      send(from, { kind: 'changes', notes: s.notes.slice(since), cursor: s.notes.length });
    },
  },
});

const device = mutableRole({
  initial: () => new Device(),
  view: 'object',
  actions: {
    write(d, { self, send, when }) {
      when(!d.isBusy && !d.hasWritten);
      d.isBusy = d.hasWritten = true;
      send('server', { kind: 'push', note: `note of ${self}` });
    },
    pull(d, { send, when }) {
      when(!d.isBusy);
      d.isBusy = true;
      send('server', { kind: 'pull', since: d.cursor });
    },
  },
  on: { changes: (d, { notes, cursor }) => d.receive(notes, cursor) },
});

const roles = () => ({ server: { count: 1, role: server }, device: { count: 2, role: device } });

export const notes = spec(protocol({ name: 'notes', roles }), {
  about: 'devices sync notes through a server',
  properties: [
    invariant('a device has every note up to its cursor', ({ server, device }) =>
      server.every((s) => device.every((d) => d.hasAll(s.notes.slice(0, d.cursor)))),
    ),
    reachable('both have both notes', ({ device }) => device.every((d) => d.notes.size === 2)),
  ],
});
