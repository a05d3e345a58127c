/** Enforces the timeouts that the code has given to undici, on the virtual clock. */

import type { ClientRequest } from 'node:http';
import { type OwnTimeouts, undiciError } from './undici.ts';

/** What a request waits for. */
export type RequestPhase = 'Connect' | 'Headers' | 'Body';

export const timeoutError = (phase: RequestPhase): Error =>
  undiciError(`${phase}TimeoutError`, `${phase.toUpperCase()}_TIMEOUT`, `${phase} Timeout Error`);

export const limitOf = (timeouts: OwnTimeouts, phase: RequestPhase): number | null | undefined =>
  ({
    Connect: timeouts.connectTimeout,
    Headers: timeouts.headersTimeout,
    Body: timeouts.bodyTimeout,
  })[phase];

/** As in undici, no timeout expires while the code itself is slow to produce the request's body or to read the response. */
export function enforceTimeouts(request: ClientRequest, timeouts: OwnTimeouts): void {
  let timer: NodeJS.Timeout | undefined;
  const begin = (phase: RequestPhase, isWaiting = () => true) => {
    const limit = limitOf(timeouts, phase);
    const expire = () => isWaiting() && request.destroy(timeoutError(phase));
    clearTimeout(timer);
    timer = limit ? setTimeout(expire, Math.min(limit, 2 ** 31 - 1)) : undefined;
  };
  const refresh = () => timer?.refresh();
  const awaitHeaders = () =>
    begin('Headers', () => request.writableEnded || request.writableNeedDrain);
  request.once('socket', (socket) => {
    if (!socket.connecting) return awaitHeaders();
    begin('Connect');
    socket.once('connect', awaitHeaders);
  });
  request.on('drain', refresh).once('finish', refresh);
  request.once('response', (response) => {
    begin('Body', () => !response.isPaused() && !response.complete);
    response.on('data', refresh).on('resume', refresh);
  });
  request.once('close', () => {
    clearTimeout(timer);
    timer = undefined;
  });
}
