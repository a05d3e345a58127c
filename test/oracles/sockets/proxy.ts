// The network between the client and the server. It forwards data, FIN and RST until it breaks a connection.
import { connect, createServer, type Server, type Socket } from 'node:net';
import { endSocket, LOOPBACK } from './endpoint.ts';
import type { Side } from './history.ts';
import type { Break } from './script.ts';

type Link = Readonly<Record<Side, Socket>> & { isBroken: boolean };

const SOCKET_OPTIONS = { allowHalfOpen: true, noDelay: true };

export class BreakingProxy {
  readonly listener: Server;
  readonly #links: Link[] = [];

  constructor(serverPort: number) {
    this.listener = createServer(SOCKET_OPTIONS, (client) => {
      const server = connect({ port: serverPort, host: LOOPBACK, ...SOCKET_OPTIONS });
      const link = { client, server, isBroken: false };
      this.#links.push(link);
      forward(link, client, server);
      forward(link, server, client);
    });
  }

  breakNewest({ how, tells }: Break): void {
    const link = this.#links.at(-1);
    if (link === undefined) throw new Error('A script must send before it breaks a connection.');
    link.isBroken = true;
    for (const side of tells) endSocket(link[side], how);
  }

  /** Lets every side find out about its broken connections, as a keep-alive would. */
  revealBreaks(): void {
    for (const { client, server } of this.#links.filter(({ isBroken }) => isBroken)) {
      client.destroy();
      server.destroy();
    }
  }
}

function forward(link: Link, from: Socket, to: Socket): void {
  from.on('data', (chunk) => link.isBroken || to.write(chunk));
  from.on('end', () => link.isBroken || to.end());
  from.on('error', () => link.isBroken || endSocket(to, 'resetAndDestroy'));
}
