/**
 * Performs a script on loopback sockets, and records its history. The history is complete at any speed, because it ends only when every
 * socket has reported its end. The waits merely vary the interleavings.
 */
import { once } from 'node:events';
import { createServer, type Server } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { ClientProcess } from './client-process.ts';
import { Endpoint, type EndpointOptions, LOOPBACK } from './endpoint.ts';
import { type Event, type History, now, type TimedEvent } from './history.ts';
import { BreakingProxy } from './proxy.ts';
import type { Operation, Script, SocketOperation } from './script.ts';

async function listen(listener: Server): Promise<number> {
  await once(listener.listen(0, LOOPBACK), 'listening');
  const address = listener.address();
  if (typeof address !== 'object' || address === null) throw new Error('The server has no port.');
  return address.port;
}

/** Two turns of the event loop let a message pass the proxy. */
async function wait(): Promise<void> {
  await sleep(1);
  await sleep(1);
}

class Recording {
  readonly #events: TimedEvent[] = [];
  readonly #server: Endpoint;
  readonly #listener: Server;
  readonly #proxy: BreakingProxy;
  readonly #clientOptions: EndpointOptions;
  /** The client until the script kills it. */
  #doomedClient: ClientProcess | undefined;
  #client: Endpoint;

  constructor(script: Script, listener: Server, proxy: BreakingProxy, port: number) {
    const { padding, serverHasHandler, heldConnection } = script;
    this.#server = new Endpoint({ side: 'server', padding }, (event) => {
      if (serverHasHandler || event.type !== 'notice') this.#record(event);
    });
    this.#listener = listener.on('connection', (socket) => {
      if (this.#server.attach(socket).number !== heldConnection) socket.resume();
    });
    this.#proxy = proxy;
    this.#clientOptions = { side: 'client', padding, port };
    this.#client = this.#startClient();
    if (includes(script, 'kill')) this.#doomedClient = new ClientProcess(this.#clientOptions);
  }

  async perform(operation: Operation): Promise<void> {
    switch (operation.type) {
      case 'wait':
        return wait();
      case 'await a read':
        while (!this.#events.some(({ event }) => event.type === 'read')) await wait();
        return;
      case 'break':
        this.#record({ type: 'break', connection: this.#server.connectionCount });
        return this.#proxy.breakNewest(operation);
      case 'kill':
        return this.#killClient();
      default:
        return this.#performOnSocket(operation);
    }
  }

  /** Ends every connection, and waits until both sides have seen that. */
  async finish(): Promise<readonly Event[]> {
    this.#proxy.revealBreaks();
    this.#client.resumeAll();
    this.#server.resumeAll();
    await wait();
    await this.#client.perform({ type: 'close', side: 'client', how: 'end' });
    await Promise.all([this.#client.allEnded(), this.#server.allEnded()]);
    return this.#events.toSorted((one, other) => one.time - other.time).map(({ event }) => event);
  }

  #record(event: Event): void {
    this.#events.push({ event, time: now() });
  }

  #startClient(): Endpoint {
    const options = { ...this.#clientOptions, earlierConnections: this.#server.connectionCount };
    return new Endpoint(options, (event) => this.#record(event));
  }

  async #killClient(): Promise<void> {
    if (this.#doomedClient === undefined)
      throw new Error('A script can kill its client only once.');
    this.#events.push(...(await this.#doomedClient.kill()));
    this.#doomedClient = undefined;
    this.#record({ type: 'restart' });
    this.#client = this.#startClient();
  }

  async #performOnSocket(operation: SocketOperation): Promise<void> {
    const actor = operation.side === 'server' ? this.#server : (this.#doomedClient ?? this.#client);
    const connectionCount = await actor.perform(operation);
    // Both sides give a connection the same number only if it is accepted before the next is dialled.
    while (this.#server.connectionCount < connectionCount) await once(this.#listener, 'connection');
  }
}

const includes = ({ operations }: Script, wanted: Operation['type']) =>
  operations.some(({ type }) => type === wanted);

export async function recordHistory(script: Script): Promise<History> {
  const listener = createServer({ pauseOnConnect: true });
  const serverPort = await listen(listener);
  const proxy = new BreakingProxy(serverPort);
  try {
    const port = includes(script, 'break') ? await listen(proxy.listener) : serverPort;
    const recording = new Recording(script, listener, proxy, port);
    for (const operation of script.operations) await recording.perform(operation);
    return { events: await recording.finish(), serverHasHandler: script.serverHasHandler };
  } finally {
    listener.close();
    proxy.listener.close();
  }
}
