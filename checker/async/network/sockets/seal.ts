/**
 * Rejects whatever would let the code of a check reach a real network, or run outside the order that the search chooses. Native methods
 * are replaced, because a module may have saved the functions above them.
 */

import { ModelError } from '../../../language/errors.ts';
import { blockedMessage, watchOperation } from '../../runtime/real-operations.ts';
import { currentRuntime, rejectUse, runAsChecker } from '../../runtime/runtime.ts';
import { binding } from './node-internals.ts';
import type { ReplacedMethods } from './patches.ts';

export const rejectTls = (): never =>
  rejectUse('TLS', 'Nothing was sent. Use http://, ws:// or plain TCP in the check.');

export const rejectUnixSocket = (): never =>
  rejectUse(
    'a Unix socket or a descriptor',
    'Nothing was sent. Use a TCP port in the check, as in listen(3000).',
  );

export const rejectRealSocket = (): never =>
  rejectUse(
    'a socket that no task has opened',
    'Nothing was sent. Connect and listen inside the function of a task. If a module does so when it is imported, load it there with freshModules.',
  );

const rejectDns = (): never =>
  rejectUse(
    'DNS',
    'Nothing was sent. Pass the name of a task to connect or fetch, as in server.invalid.',
  );

const rejectUdp = (): never =>
  rejectUse('UDP', 'Nothing was sent. Use TCP in the check, or pass the code a fake.');

const REAL_TCP = /^(connect6?|bind6?|listen|write(v|Buffer|\w+String)|shutdown)$/;

export function seal(patches: ReplacedMethods): void {
  const block = (object: object, names: RegExp, reject: () => never) => {
    for (const name in object) if (names.test(name)) patches.replace(object, name, reject);
  };
  const cares = binding('cares_wrap');
  // `node:dns` has saved the native functions for lookups, but prepares a request before it calls them.
  for (const { prototype } of [cares.GetAddrInfoReqWrap, cares.GetNameInfoReqWrap])
    patches.guard(prototype, 'oncomplete', rejectDns);
  block(cares.ChannelWrap.prototype, /^(query|getHostByAddr)/, rejectDns);
  block(binding('tcp_wrap').TCP.prototype, REAL_TCP, rejectRealSocket);
  block(binding('pipe_wrap').Pipe.prototype, /^(connect|bind|listen)$/, rejectUnixSocket);
  block(process.getBuiltinModule('node:dgram').Socket.prototype, /^(bind|connect|send)/, rejectUdp);
  // Native code would abort the process if it got a handle that is not native.
  block(process.getBuiltinModule('node:tls').TLSSocket.prototype, /^_wrapHandle$/, rejectTls);
}

/** Is told of each resource that the code creates, and returns whether it has dealt with it. It must not throw. */
export function watchResource(type: string, resource: object): boolean {
  const reject = (message: () => string) =>
    currentRuntime()?.live?.abortSearch(new ModelError(runAsChecker(message)));
  if (type === 'HTTP2SESSION') reject(() => blockedMessage('HTTP/2', 'Use HTTP/1.1 in the check.'));
  // Synchronous compression calls `writeSync` instead.
  else if (type === 'ZLIB') Reflect.defineProperty(resource, 'write', { value: rejectCompression });
  else if (type === 'Timeout')
    watchOperation(type, resource, (message) => {
      reject(message);
      // It would run the code after the check.
      Reflect.set(resource, '_onTimeout', () => {});
    });
  return ['HTTP2SESSION', 'ZLIB', 'Timeout'].includes(type);
}

const rejectCompression = (): never =>
  rejectUse(
    'compression in another thread',
    'Turn it off in the check, as with perMessageDeflate: false.',
  );
