/** Small programs with heartbeats, for the tests of the waits. */

import net from 'node:net';
import { expect } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import { inEveryOrder, invariant, spec } from '../../../../checker/index.ts';
import { ignore, PORT, SERVER } from './support.ts';

export const dial = (host = SERVER) => net.connect(PORT, host).on('error', ignore).resume();

export const serve = (onData: (text: string, socket: net.Socket) => unknown = ignore) =>
  void net
    .createServer((socket) =>
      socket.on('error', ignore).on('data', (bytes) => onData(`${bytes}`, socket)),
    )
    .listen(PORT);

/** A heartbeat whose timer shows no deadline. Its only steps are those of the timer, which keeps the tests quick. */
export const tick = (onTick: () => unknown = ignore) => void setInterval(onTick, 100);

export const NONE = { preemptions: 0 };

export const PARTITION = { partition: 1, preemptions: 0 };

/** The ticks of the present execution of `ticking`, and the counts of all executions. */
export const counts = { ticks: 0, allTicks: 0, executions: 0 };

export function ticking(requests: object = { go: ignore }) {
  counts.allTicks = counts.executions = 0;
  const server = () => {
    counts.executions++;
    counts.ticks = 0;
    serve();
    tick(() => {
      counts.ticks++;
      counts.allTicks++;
    });
  };
  return { server, client: () => dial() && { ...requests } };
}

/** A client beats. The server breaks after some time of silence, of a gap between the two parts of an order, or since such a gap. */
export function silenceSpec(
  span: 'silence' | 'gap' | 'afterGap',
  time: number,
  { lease = 0, sweep = 250 },
) {
  const tasks = {
    server() {
      let [heardAt, openedAt, closedAt] = [Date.now(), Infinity, Infinity];
      const expiry = setTimeout(ignore, lease);
      serve((text, socket) => {
        heardAt = Date.now();
        expiry.refresh();
        if (text.includes('(')) openedAt = Date.now();
        if (text.includes('(')) socket.write('?');
        if (text.includes(')') && Date.now() > openedAt) closedAt = Date.now();
        if (text.includes(')')) openedAt = Infinity;
      });
      const state = { isBroken: false };
      setInterval(() => {
        const since = { silence: heardAt, gap: openedAt, afterGap: closedAt }[span];
        state.isBroken ||= Date.now() - since >= time;
      }, sweep);
      return state;
    },
    client() {
      const socket = dial().on('data', () => socket.write(')'));
      setInterval(() => socket.write('.'), 500);
      return { order: () => void socket.write('(') };
    },
  };
  return spec(inEveryOrder({ name: 'silence', network: true, tasks }), {
    about: 'a server that reads the clock',
    properties: [invariant('it is fine', ({ server }) => !server.isBroken)],
  });
}

/** @param wait the step of the counterexample that chooses its waits */
export async function expectFound(
  checked: ReturnType<typeof silenceSpec>,
  set: Readonly<Record<string, number>>,
  wait: string,
) {
  const { counterexample } = await check(checked, { set });
  const schedule = counterexample?.trace.schedule ?? [];
  expect(schedule).toContain(wait);
  expect((await check(checked, { set, schedule })).counterexample?.text).toBe(counterexample?.text);
}

/** The primary's lease lasts 150 s. @param isCounting whether a field shows each second, so that each is a moment */
export function failover(takeover: number, isCounting = false) {
  const tasks = {
    backup() {
      const state = { leads: false, writtenAt: Infinity, seconds: 0 };
      const timer = setTimeout(() => Object.assign(state, { leads: true }), takeover * 1000);
      serve((_, socket) => state.leads || (timer.refresh() && socket.write('k')));
      if (isCounting) setInterval(() => state.seconds++, 4000);
      const write = () => {
        if (state.leads) state.writtenAt = Date.now();
      };
      return { state, write };
    },
    primary() {
      const state = { readAt: 0 };
      let until = 0;
      const socket = dial('backup.invalid').on('data', () => {
        until = Date.now() + 150_000;
      });
      setInterval(() => socket.write('b'), 20_000);
      const read = () => {
        if (Date.now() < until) state.readAt = Date.now();
      };
      return { state, read };
    },
  };
  return spec(inEveryOrder({ name: 'failover', network: true, tasks }), {
    about: 'a lease and a takeover',
    faults: { partition: 1 },
    properties: [
      invariant(
        'no read is stale',
        ({ primary, backup }) => Number(primary.state?.readAt) < Number(backup.state?.writtenAt),
      ),
    ],
  });
}
