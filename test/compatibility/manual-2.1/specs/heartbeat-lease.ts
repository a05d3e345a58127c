import { integer, invariant, reachable, spec, vocabulary } from 'holds';

const { role, protocol, step, send, start } = vocabulary<
  { kind: 'beat' | 'ack' },
  'holder' | 'server',
  'beat' | 'lease' | 'sweep'
>();

const PERIOD_MS = 2000;
const LATENCY_MS = { min: 1, max: 400 };
/** The server evicts the holder after this many sweeps without a heartbeat. */
const SWEEPS = 5;

const holder = (period: number, lease: number) =>
  role<null>({
    initial: () => step(null, start('beat', 0)),
    on: {
      // The lease counts from the last heartbeat. The ack belongs to that one, because a round trip is shorter than a period.
      ack(me, _, { remaining }) {
        const age = period - (remaining('beat') ?? 0);
        return step(me, start('lease', lease - age));
      },
    },
    timers: {
      beat: (me) => step(me, send('server', { kind: 'beat' }), start('beat', period)),
      lease: () => false, // This timer is only read.
    },
  });

const server = (period: number) =>
  role<number>({
    // The machines start at unrelated moments, so there is an initial step for each phase.
    initial: () => Array.from({ length: period }, (_, phase) => step(0, start('sweep', phase + 1))),
    on: { beat: (missed, { from }) => missed < SWEEPS && step(0, send(from, { kind: 'ack' })) },
    timers: { sweep: (missed) => missed < SWEEPS && step(missed + 1, start('sweep', period)) },
  });

const model = protocol({
  name: 'heartbeat-lease',
  parameters: {
    tickMs: integer(500, { from: 50, to: 500 }),
    leaseMs: integer(7500, { from: 2000, to: 20_000 }),
  },
  roles: ({ tickMs, leaseMs }) => ({
    holder: { count: 1, role: holder(PERIOD_MS / tickMs, leaseMs / tickMs) },
    server: { count: 1, role: server(PERIOD_MS / tickMs) },
  }),
});

/** The settings for one unit, with the latency rounded outwards. */
const ticksOf = (tickMs: number) => ({
  tickMs,
  minLatency: Math.floor(LATENCY_MS.min / tickMs),
  maxLatency: Math.ceil(LATENCY_MS.max / tickMs),
});

const SAFE = 'an evicted holder has no lease';

export const heartbeatLease = spec(model, {
  about: 'a lease ends before the server evicts its holder',
  synchronous: true,
  faults: { partition: 1 },
  scopes: { 'ticks of 500 ms': ticksOf(500), 'ticks of 250 ms': ticksOf(250) },
  properties: [
    invariant(
      SAFE,
      ({ holder, server }, { remaining }) =>
        !server.includes(SWEEPS) || holder.every((_, id) => !remaining(id, 'lease')),
    ),
    reachable('the holder is evicted', ({ server }) => server.includes(SWEEPS)),
  ],
  variants: { 'nine-seconds': { set: { leaseMs: 9000 }, violates: SAFE } },
});
