/** Programs whose bugs only the survey finds: each needs a date, or a time between two lifetimes that are stored in no recognisable form. */

import net from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { atEnd, inEveryOrder, invariant, spec } from '../../../checker/index.ts';

const MINUTE = 60_000;
const [PORT, SERVER] = [3000, 'server.invalid'];

const ignore = () => {};

class Api {
  calls = 0;
  async lookUp() {
    this.calls++;
  }
  async accepts(token: string, radix: number) {
    return Date.now() - Number.parseInt(token, radix) < 16 * MINUTE;
  }
}

export interface TokenOptions {
  readonly isLive: boolean;
  /** The calls before the token is used. */
  readonly lookups?: number;
  /** The sleeps before it is used. */
  readonly sleeps?: number;
  /** With 36, the time in the token has no recognisable form. */
  readonly radix?: number;
  /** Whether the result also has a value that keeps changing. */
  readonly hasReceipt?: boolean;
  readonly keptMinutes?: number;
}

/** A client keeps a token for 40 minutes, and the server accepts it for 16. */
export function token(options: TokenOptions) {
  const { isLive, lookups = 1, sleeps = 0, radix = 10, keptMinutes = 40 } = options;
  const client = ({ api }: { api: Pick<Api, 'lookUp' | 'accepts'> }) => {
    let since = Date.now();
    return {
      async save() {
        for (let count = 0; count < lookups; count++) await api.lookUp();
        for (let count = 0; count < sleeps; count++) await sleep(100);
        if (Date.now() - since >= keptMinutes * MINUTE) since = Date.now();
        const receipt = options.hasReceipt ? Date.now().toString(36) : '';
        return { receipt, isAccepted: await api.accepts(since.toString(radix), radix) };
      },
    };
  };
  const tasks = { client };
  const model = isLive
    ? inEveryOrder({ name: 'token', world: () => ({ api: new Api() }), tasks })
    : inEveryOrder({ name: 'token', world: { api: new Api() }, tasks });
  return spec(model, {
    about: 'a token is renewed in time',
    faults: { slowCall: 0 },
    properties: [invariant('accepted', ({ client }) => client.save?.result?.isAccepted !== false)],
  });
}

/** A batch notes after a call whether its lease is in the minutes of a handover, but that shows only three calls later. */
export function handover(isLive: boolean) {
  const tasks = {
    async batch({ api }: { api: Pick<Api, 'lookUp'> }) {
      const since = Date.now();
      await api.lookUp();
      const age = Date.now() - since;
      for (let count = 0; count < 3; count++) await api.lookUp();
      return age > 4 * MINUTE && age < 8 * MINUTE ? 'lost' : 'kept';
    },
  };
  const model = isLive
    ? inEveryOrder({ name: 'handover', world: () => ({ api: new Api() }), tasks })
    : inEveryOrder({ name: 'handover', world: { api: new Api() }, tasks });
  return spec(model, {
    about: 'a batch survives a handover',
    faults: { lateStart: 0 },
    properties: [invariant('kept', ({ batch }) => batch.result !== 'lost')],
  });
}

const isSunday = () => (Math.floor(Date.now() / (24 * 60 * MINUTE)) + 4) % 7 === 0;

/** A server on a network, which decides for each order whether it stores it. */
function shop(createRule: () => () => boolean, heartbeat?: number) {
  const model = inEveryOrder({
    name: 'shop',
    network: true,
    tasks: {
      server() {
        const [stores, seen] = [createRule(), { lost: 0, sundays: 0 }];
        const serve = (socket: net.Socket) =>
          socket.on('error', ignore).on('data', (bytes) => {
            if (!bytes.includes('O')) return;
            seen.sundays += Number(isSunday());
            if (!stores()) seen.lost++;
          });
        net.createServer(serve).listen(PORT);
        return { seen };
      },
      client() {
        const socket = net.connect(PORT, SERVER).on('error', ignore);
        if (heartbeat) setInterval(() => socket.write('.'), heartbeat);
        return { order: () => void socket.write('O') };
      },
    },
  });
  return spec(model, {
    about: 'a shop',
    properties: [atEnd('no order is lost', ({ server }) => server.seen?.lost === 0)],
  });
}

export const SHOPS = {
  /** Nothing reads the clock or starts a timer before the request. */
  closedOnSundays: () => shop(() => () => !isSunday()),
  /** No request could wait until Sunday. */
  besideHeartbeats: () => shop(() => () => !isSunday(), 2000),
  /** The order is lost only if the server has started on another day. */
  staleCalendar: () =>
    shop(() => {
      const wasSunday = isSunday();
      return () => wasSunday || !isSunday();
    }),
  /** It behaves the same at once and after a month. */
  window: () =>
    shop(() => {
      const since = Date.now();
      return () => Date.now() - since < 16 * MINUTE || Date.now() - since >= 40 * MINUTE;
    }),
};
