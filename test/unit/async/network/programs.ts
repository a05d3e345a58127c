// Programs with one bug each, which run both on the in-memory network and on loopback sockets.
import http from 'node:http';
import net from 'node:net';
import { createInterface } from 'node:readline';
import { checkNodes, ignore, PORT, sleep } from './support.ts';

export interface Instance {
  /** Creates the server, which does not listen yet. */
  server(): net.Server;
  /** Sets the client up, and returns its one request. */
  client(port: number): () => unknown;
  /** What the program has achieved. */
  outcome(): string;
  /** Keeps the client from dialling again. */
  stop?(): void;
}

export type Program = (isFixed: boolean) => Instance;

const host = '127.0.0.1';

const linesOf = (socket: net.Socket, onLine: (line: string) => unknown) =>
  createInterface(socket.on('error', ignore)).on('error', ignore).on('line', onLine);

/** Unlike `node:readline`, this drops a last line that has no end. */
function wholeLinesOf(socket: net.Socket, onLine: (line: string) => unknown): void {
  let rest = '';
  socket.setEncoding('utf8').on('error', ignore);
  socket.on('data', (text) => {
    const lines = (rest + text).split('\n');
    rest = lines.pop() ?? '';
    for (const line of lines) onLine(line);
  });
}

/** The client writes these texts, and the server reads them in some way. */
const framing =
  (texts: readonly string[], read: (socket: net.Socket, lines: string[]) => unknown): Program =>
  (isFixed) => {
    const lines: string[] = [];
    const serve = (socket: net.Socket) =>
      isFixed ? wholeLinesOf(socket, (line) => lines.push(line)) : read(socket, lines);
    return {
      server: () => net.createServer(serve),
      client(port) {
        const socket = net.connect(port, host).on('error', ignore);
        return () => {
          for (const text of texts) socket.write(`${text}\n`);
        };
      },
      outcome: () => lines.join('|'),
    };
  };

/** It decodes each read by itself. */
const splitCharacter = framing(['é'], (socket, lines) => {
  let text = '';
  socket.on('data', (bytes) => {
    text += bytes;
    lines.splice(0, Infinity, ...text.split('\n').slice(0, -1));
  });
});

/** It waits for the end of a line, but takes all that it has by then for one. */
const mergedWrites = framing(['a', 'b'], (socket, lines) => {
  let text = '';
  socket.on('data', (bytes) => {
    text += bytes;
    if (!text.endsWith('\n')) return;
    lines.push(text.trim());
    text = '';
  });
});

/** It forgets the start of a line that follows a whole one. */
const droppedRest = framing(['one', 'two'], (socket, lines) => {
  let text = '';
  socket.on('data', (bytes) => {
    const parts = (text + bytes).split('\n');
    text = parts.length > 1 ? '' : text + bytes;
    lines.push(...parts.slice(0, -1));
  });
});

/** `node:readline` takes the part of a line before a break for a whole one. */
export const tornLine: Program = (isFixed) => {
  const amounts: string[] = [];
  const store = (line: string) => amounts.push(line);
  const serve = (socket: net.Socket) => {
    if (isFixed) return wholeLinesOf(socket, store);
    let rest = '';
    socket.on('error', ignore).on('close', () => /^\d+$/.test(rest) && store(rest));
    socket.on('data', (bytes) => {
      rest += bytes;
    });
    linesOf(socket, store);
  };
  return {
    server: () => net.createServer(serve),
    client(port) {
      const socket = net.connect(port, host).on('error', ignore);
      return () => void socket.write('10000\n');
    },
    outcome: () => (amounts.every((amount) => amount === '10000') ? 'valid' : `stored ${amounts}`),
  };
};

/** The client retries a payment with a new key. */
export const retriedPayment: Program = (isFixed) => {
  const keys = new Set<unknown>();
  return {
    server: () =>
      http.createServer(({ headers }, response) =>
        response.end(`${keys.add(headers['key']).size}`),
      ),
    client: (port) => async () => {
      for (const attempt of [1, 2, 3]) {
        const headers = { key: isFixed ? 'k' : `k${attempt}` };
        const paid = fetch(`http://${host}:${port}/pay`, { method: 'POST', headers });
        if (await paid.then((response) => response.text(), ignore).catch(ignore)) return;
        await sleep(50);
      }
    },
    outcome: () => `${keys.size} charged`,
  };
};

/** A client that only listens needs a keep-alive. Its request stands for a change at the server. */
export const silentListener: Program = (isFixed) => {
  const readers = new Set<net.Socket>();
  let [price, shown] = ['1', ''];
  let isStopped = false;
  return {
    stop() {
      isStopped = true;
    },
    server: () =>
      net.createServer((socket) => {
        readers.add(socket.on('error', ignore));
        socket.write(`${price}\n`);
      }),
    client(port) {
      const dial = () => {
        const socket = net.connect({
          port,
          host,
          keepAlive: isFixed,
          keepAliveInitialDelay: 60_000,
        });
        wholeLinesOf(
          socket.on('close', () => isStopped || setTimeout(dial, 50)),
          (line) => {
            shown = line;
          },
        );
      };
      dial();
      return () => {
        price = '2';
        for (const socket of readers) socket.write(`${price}\n`);
      };
    },
    outcome: () => `price ${shown}`,
  };
};

export interface Bug {
  readonly program: Program;
  readonly faults?: { readonly disconnect?: number; readonly crash?: number };
  /** The outcomes of the program without and with its bug. */
  readonly right: string;
  readonly wrong: string;
}

const ONE_BREAK = { disconnect: 1 };

export const BUGS = {
  splitCharacter: { program: splitCharacter, right: 'é', wrong: '\uFFFD\uFFFD' },
  mergedWrites: { program: mergedWrites, right: 'a|b', wrong: 'a\nb' },
  droppedRest: { program: droppedRest, right: 'one|two', wrong: 'one|o' },
  tornLine: { program: tornLine, faults: ONE_BREAK, right: 'valid', wrong: 'stored 100' },
  retriedPayment: {
    program: retriedPayment,
    faults: ONE_BREAK,
    right: '1 charged',
    wrong: '2 charged',
  },
  silentListener: {
    program: silentListener,
    faults: ONE_BREAK,
    right: 'price 2',
    wrong: 'price 1',
  },
} satisfies Record<string, Bug>;

/** Checks a program in memory. `last` is the outcome of its last execution. */
export async function checkBug({ program, faults, right }: Bug, isFixed: boolean) {
  let instance = program(isFixed);
  const tasks = {
    server() {
      instance = program(isFixed);
      instance.server().listen(PORT);
    },
    client: () => ({ act: instance.client(PORT) }),
  };
  const checked = await checkNodes(tasks, () => instance.outcome() === right, faults);
  return { ...checked, last: instance.outcome() };
}
