/** Lets the options `headersTimeout` and `requestTimeout` of `node:http` follow the virtual clock. Its native code reads the real one. */

import type { Server } from 'node:http';
import type { Server as NetServer, Socket } from 'node:net';
import { HOLDS, runAs } from '../../runtime/live-context.ts';
import { timeoutsOf } from './handles.ts';
import type { Machine } from './network.ts';
import {
  callMethod,
  type HttpParser,
  onMessageBegin,
  parserOf,
  symbolIn,
} from './node-internals.ts';
import type { ReplacedMethods } from './patches.ts';

const http = process.getBuiltinModule('node:http');

export function replaceHttpServers(patches: ReplacedMethods, current: () => Machine): void {
  patches.replace(http.Server.prototype, 'listen', (server, args, original) => {
    const track = server.listeners('listening').find(isConnectionTracking);
    if (track !== undefined) {
      callMethod(server, 'off', 'listening', track);
      watchRequests(server, current(), () => track.call(server));
    }
    return original(...args);
  });
}

/** Whether the code learns of a connection only with its first bytes. Node.js and `watchRequests` have one listener each. */
export const awaitsRequests = (server: NetServer): boolean =>
  server instanceof http.Server && server.listenerCount('connection') <= 2;

const isConnectionTracking = ({ name }: { readonly name: string }): boolean =>
  name === 'setupConnectionsTracking';

/** @param track Node.js's own function, which creates the server's list of parsers and an interval that checks it */
function watchRequests(server: Server, { network, task }: Machine, track: () => void): void {
  const member = (name: string) => Reflect.get(server, symbolIn(server, `http.server.${name}`));
  const check: () => void = runAs(HOLDS, () => {
    track();
    const real = member('connectionsCheckingInterval');
    const callback = real._onTimeout;
    clearInterval(real);
    return callback;
  });
  const beganAt = new WeakMap<HttpParser, number>();
  const list: { active(): readonly HttpParser[] } = member('connections');
  const deadlineOf = (parser: HttpParser) => {
    const { headersTimeout, requestTimeout } = server;
    const hasHeaders = parser.incoming?.complete === false;
    const limits = hasHeaders ? [requestTimeout] : [headersTimeout, requestTimeout];
    return (beganAt.get(parser) ?? Infinity) + Math.min(...limits.filter((limit) => limit > 0));
  };
  const expired = () =>
    list.active().filter((parser) => deadlineOf(parser) <= network.time && beganAt.delete(parser));
  Object.assign(list, { expired });
  // Native code keeps the list forever.
  task.host.onDiscard(() => Reflect.deleteProperty(list, 'expired'));
  let isAwaitingCheck = false;
  const start = network.time;
  // It runs only while requests are arriving, so that an idle server takes no steps.
  const awaitCheck = () => {
    const interval: number = Reflect.get(server, 'connectionsCheckingInterval') || 1;
    const delay = interval - ((network.time - start) % interval);
    if (!isAwaitingCheck) network.startTimer('looks for requests that take too long', tick, delay);
    isAwaitingCheck = true;
  };
  const tick = () => {
    isAwaitingCheck = false;
    if (!server.listening) return;
    check();
    if (list.active().some((parser) => beganAt.has(parser))) awaitCheck();
  };
  server.on('connection', (socket: Socket) => {
    const parser = parserOf(socket);
    if (parser === undefined) return;
    const begin = () => {
      beganAt.set(parser, network.time);
      awaitCheck();
    };
    begin();
    onMessageBegin(parser, begin);
    const isActive = () => parserOf(socket) === parser && list.active().includes(parser);
    timeoutsOf(socket)?.set('request', () => (isActive() ? deadlineOf(parser) : Infinity));
  });
}
