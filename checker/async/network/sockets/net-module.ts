/** Gives the sockets and servers of `node:net` in-memory handles while a check runs. */

import type { LookupOptions } from 'node:dns';
import type { Server } from 'node:net';
import { inCurrentContext } from '../../runtime/async-context.ts';
import { abortSearch, rejectUse } from '../../runtime/runtime.ts';
import { sockets } from '../../servers/sockets.ts';
import { handleOf, ListenerHandle, SocketHandle } from './handles.ts';
import type { Machine } from './network.ts';
import { callMethod, symbolIn } from './node-internals.ts';
import type { ReplacedMethods } from './patches.ts';
import { rejectRealSocket, rejectTls, rejectUnixSocket } from './seal.ts';

const net = process.getBuiltinModule('node:net');
const dns = process.getBuiltinModule('node:dns');
const { Duplex } = process.getBuiltinModule('node:stream');

/** @param current the machine of the task whose code is running */
export function replaceNet(patches: ReplacedMethods, current: () => Machine): void {
  const { prototype } = net.Socket;
  patches.replace(prototype, 'connect', (socket, args, original) => {
    const machine = current();
    const [options, ...callback] = normalise(args);
    if (options.path) rejectUnixSocket();
    if (socket.destroyed || !handleOf(socket)) {
      Reflect.set(socket, '_handle', null);
      const reinitialise = symbolIn(prototype, 'kReinitializeHandle');
      callMethod(socket, reinitialise, new SocketHandle(machine));
    }
    if (!(handleOf(socket) instanceof SocketHandle)) rejectRealSocket();
    sockets.bypassed.add(socket);
    // A second address would get a real handle.
    const connect = () => original({ ...options, autoSelectFamily: false }, ...callback);
    return withNodeNames(machine, 'connects to', options.host, connect);
  });
  patches.replace(prototype, 'write', (socket, args, original) => {
    if (socket === process.stdout || socket === process.stderr) return original(...args);
    const handle = handleOf(socket);
    if (handle && !(handle instanceof SocketHandle)) rejectRealSocket();
    if (handle instanceof SocketHandle && handle.host.isGone) rejectOldSocket(current());
    return Reflect.apply(Duplex.prototype.write, socket, args);
  });
  // Node.js accepts only its own class of handles.
  patches.replace(prototype, 'resetAndDestroy', (socket, _, original) => {
    if (!(handleOf(socket) instanceof SocketHandle)) return original();
    const reset = () => callMethod(socket, '_reset');
    return socket.connecting ? socket.once('connect', reset) : reset();
  });
  replaceListen(patches, current);
  // Servers such as Fastify do this before they listen.
  patches.replace(dns, 'lookup', (_, args, original) =>
    args[0] === 'localhost' ? answerLookup(current(), 'looks up', args) : original(...args),
  );
}

function replaceListen(patches: ReplacedMethods, current: () => Machine): void {
  const { prototype } = net.Server;
  patches.replace(prototype, 'listen', (server: Server, args, original) => {
    const [options] = normalise(args);
    if (server instanceof process.getBuiltinModule('node:tls').Server) rejectTls();
    if (options.path || (options.fd ?? options.handle ?? options._handle) !== undefined)
      rejectUnixSocket();
    for (const name of ['ipv6Only', 'reusePort'])
      if (Reflect.get(options, name)) rejectUse(`the option ${name}`, 'Leave it out in the check.');
    return withNodeNames(current(), 'listens on', options.host, () => original(...args));
  });
  patches.replace(prototype, '_listen2', (server: Server, args, original) => {
    const [address, port] = args;
    const local = { address: String(address ?? '::'), port: Number(port) };
    if (!Reflect.get(server, '_handle'))
      Reflect.set(server, '_handle', new ListenerHandle(current(), local, server));
    return original(...args);
  });
}

/** Code that has crashed may still unwind. */
function rejectOldSocket({ task }: Machine): void {
  if (task.isDown) return;
  abortSearch(
    `${task.name} writes to a socket from before a crash or from an earlier execution, which a module has kept. Create the client or the server inside the function of the task, or load its module there with freshModules.`,
  );
}

interface AddressOptions {
  readonly host?: unknown;
  readonly path?: unknown;
  readonly fd?: unknown;
  readonly handle?: unknown;
  readonly _handle?: unknown;
}

/** The options and the callback of `connect` or `listen`. `net.connect` passes them as one array. */
function normalise(args: readonly unknown[]): readonly [AddressOptions, ...unknown[]] {
  const [first] = args;
  const [options, callback] = Array.isArray(first)
    ? first
    : Object(callMethod(net, '_normalizeArgs', args));
  return callback ? [options, callback] : [options];
}

/** Runs a function of Node.js that looks a host up, and answers in place of DNS. */
function withNodeNames(machine: Machine, verb: string, host: unknown, run: () => unknown) {
  const { lookup } = dns;
  if (typeof host === 'string' && net.isIP(host))
    machine.network.requireAddress(machine.task, verb, host);
  Reflect.set(dns, 'lookup', (...args: readonly unknown[]) => answerLookup(machine, verb, args));
  try {
    return run();
  } finally {
    Reflect.set(dns, 'lookup', lookup);
  }
}

function answerLookup(machine: Machine, verb: string, [name, ...rest]: readonly unknown[]): void {
  const options: LookupOptions = rest.length > 1 ? Object(rest[0]) : {};
  const found = machine.network.requireAddress(machine.task, verb, String(name));
  const address = options.family === 6 && net.isIPv4(found) ? `::ffff:${found}` : found;
  const family = net.isIP(address);
  const result = options.all ? [[{ address, family }]] : [address, family];
  const reply = () => Reflect.apply(Object(rest.at(-1)), undefined, [null, ...result]);
  if (net.isIP(String(name))) process.nextTick(reply);
  else machine.queue('pending', inCurrentContext(reply));
}
