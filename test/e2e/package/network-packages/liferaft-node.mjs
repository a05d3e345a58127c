import { createInterface } from 'node:readline';
import Raft from '@markwylde/liferaft';
import Log from '@markwylde/liferaft/log.js';
import memdown from 'memdown';

/** @typedef {import('node:net').Socket} Socket */

/**
 * Calls a function with each line of JSON. A broken connection may leave half a line, which is not delivered.
 * @param {Socket} socket
 * @param {(packet: unknown) => void} handle
 */
function readPackets(socket, handle) {
  createInterface(socket)
    .on('error', () => socket.destroy())
    .on('line', (line) => socket.readableEnded || handle(JSON.parse(line)));
}

/**
 * Starts a node of @markwylde/liferaft, which leaves the transport to its user. This one sends lines of JSON over TCP.
 * @param {string} id
 * @param {readonly string[]} peers
 * @param {{ server: import('node:net').Server, dial: (peer: string) => Socket, heartbeat: number }} options
 */
export function startNode(id, peers, { server, dial, heartbeat }) {
  class TcpRaft extends Raft {
    /** @type {Socket | undefined} */
    socket;

    /** @override @param {unknown} packet @param {() => void} done */
    write(packet, done) {
      if (!this.socket?.writable) {
        this.socket = dial(this.address);
        readPackets(this.socket, (reply) => raft.emit('data', reply));
      }
      this.socket.write(`${JSON.stringify(packet)}\n`);
      done();
    }
  }
  const elections = { 'election min': 3 * heartbeat, 'election max': 6 * heartbeat };
  const raft = new TcpRaft(id, { ...elections, heartbeat, Log, adapter: memdown });
  server.on('connection', (socket) => {
    /** @param {unknown} reply */
    const send = (reply) => reply && socket.writable && socket.write(`${JSON.stringify(reply)}\n`);
    readPackets(socket, (packet) => raft.emit('data', packet, send));
  });
  for (const peer of peers) if (peer !== id) raft.join(peer);
  /** @type {string[]} */
  const applied = [];
  raft.on('commit', (command) => applied.push(command));
  return { raft, applied, isLeader: () => raft.state === Raft.LEADER };
}
