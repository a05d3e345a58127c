// A sync protocol whose handlers change classes and return steps. With `skips`, the response to a push advances the cursor past the notes of
// other devices.
import { invariant, reachable, spec, vocabulary } from '../../../../../../checker/index.ts';

type Msg =
  | { kind: 'push'; note: string }
  | { kind: 'pushed'; maxCursor: number }
  | { kind: 'pull'; since: number }
  | { kind: 'changes'; notes: string[]; cursor: number };
const { mutableRole, protocol, step, send, sendAll } = vocabulary<Msg, 'server' | 'device'>();

class Server {
  items = new Map<number, string>();
  cursor = 0;
  add(note: string) {
    this.items.set(++this.cursor, note);
  }
  since(cursor: number) {
    return [...this.items].filter(([at]) => at > cursor).map(([, note]) => note);
  }
}
class Device {
  notes = new Set<string>();
  cursor = 0;
  created = false;
  busy = false;
}

const server = mutableRole({
  initial: () => new Server(),
  on: {
    push: (s, { from, note }) => {
      s.add(note);
      return step(s, send(from, { kind: 'pushed', maxCursor: s.cursor }));
    },
    pull: (s, { from, since }) =>
      step(s, send(from, { kind: 'changes', notes: s.since(since), cursor: s.cursor })),
  },
});

const device = (skips: boolean) =>
  mutableRole({
    initial: () => new Device(),
    actions: {
      create: (d, { self, all }) => {
        if (d.created || d.busy) return false;
        d.created = d.busy = true;
        d.notes.add(`note of ${self}`);
        return step(d, sendAll(all('server'), { kind: 'push', note: `note of ${self}` }));
      },
      pull: (d, { all }) => {
        if (d.busy) return false;
        d.busy = true;
        return step(d, sendAll(all('server'), { kind: 'pull', since: d.cursor }));
      },
    },
    on: {
      pushed: (d, { maxCursor }) => {
        if (skips) d.cursor = Math.max(d.cursor, maxCursor);
        d.busy = false;
        return step(d);
      },
      changes: (d, { notes, cursor }) => {
        for (const note of notes) d.notes.add(note);
        d.cursor = cursor;
        d.busy = false;
        return step(d);
      },
    },
  });

export const syncCursor = spec(
  protocol({
    name: 'sync-cursor',
    parameters: { skips: true },
    roles: ({ skips }) => ({
      server: { count: 1, role: server },
      device: { count: 2, role: device(skips) },
    }),
  }),
  {
    about: 'a device has every note up to its cursor',
    properties: [
      invariant('a device has every note up to its cursor', ({ server, device }) =>
        server.every((s) =>
          [...device.values()].every((d) =>
            [...s.items].every(([at, note]) => at > d.cursor || d.notes.has(note)),
          ),
        ),
      ),
      reachable('both have both notes', ({ device }) =>
        [...device.values()].every((d) => d.notes.size === 2),
      ),
    ],
  },
);
