import type { MessagePort } from 'node:worker_threads';
import { wrapMethod } from './patch.ts';
import { abortSearch, rejectUse, runAsChecker } from './runtime.ts';
import { builtIn } from './shared.ts';

// Makes `crypto.subtle` usable in the code under test. Web Crypto works in the thread pool, but Holds runs code synchronously and cannot
// wait for it. Its results depend only on its arguments, so another thread computes them while this one blocks.

/** The methods that use the thread pool, with the index of the argument that names the algorithm. */
const METHODS = {
  digest: 0,
  sign: 0,
  verify: 0,
  encrypt: 0,
  decrypt: 0,
  deriveBits: 0,
  deriveKey: 0,
  generateKey: 0,
  exportKey: 0,
  wrapKey: 3,
  unwrapKey: 3,
};

/** These operations draw random numbers inside OpenSSL, so each execution would get another result. */
const RANDOMISED = /^(generateKey |sign (ECDSA|RSA-PSS|ML-DSA)|(encrypt|wrapKey) RSA-OAEP)/i;

const WORKER_SOURCE = `
const { port, done } = require('node:worker_threads').workerData;
port.on('message', async ({ method, args }) => {
  try {
    port.postMessage({ value: await crypto.subtle[method](...args) });
  } catch (error) {
    port.postMessage(error instanceof DOMException ? { failure: [error.message, error.name] } : { error });
  }
  Atomics.store(done, 0, 1);
  Atomics.notify(done, 0);
});`;

/** The time after which the other thread is assumed to have failed, in milliseconds. */
const THREAD_TIMEOUT = 60_000;

interface Reply {
  readonly value?: unknown;
  readonly error?: unknown;
  /** The message and name of a DOMException, which cannot be sent. */
  readonly failure?: readonly [message: string, name: string];
}

/** Makes the methods of `crypto.subtle` finish at once while Holds runs code. */
export function replaceWebCrypto(): void {
  if (builtIn === undefined) return;
  for (const [method, algorithmIndex] of Object.entries(METHODS))
    wrapMethod(crypto.subtle, method, (_, { args }) => {
      const operation = `${method} ${Object(args[algorithmIndex]).name ?? args[algorithmIndex]}`;
      if (RANDOMISED.test(operation)) rejectUse(`crypto.subtle with ${operation}`, RANDOM_REMEDY);
      return resultOf(method, args);
    });
}

const RANDOM_REMEDY =
  'Its result is random. Use a fixed key and a deterministic algorithm such as HMAC or Ed25519, or pass the code a fake instead.';

async function resultOf(method: string, args: readonly unknown[]): Promise<unknown> {
  const { value, error, failure } =
    runAsChecker(() => callInThread(method, args)) ??
    abortSearch(`crypto.subtle.${method} did not finish within a minute.`);
  if (failure !== undefined) throw new DOMException(...failure);
  if (error !== undefined) throw error;
  return value;
}

let thread: { readonly port: MessagePort; readonly done: Int32Array } | undefined;

function callInThread(method: string, args: readonly unknown[]): Reply | undefined {
  const { MessageChannel, receiveMessageOnPort, Worker } =
    process.getBuiltinModule('node:worker_threads');
  if (thread === undefined) {
    const { port1, port2 } = new MessageChannel();
    thread = { port: port1, done: new Int32Array(new SharedArrayBuffer(4)) };
    const workerData = { port: port2, done: thread.done };
    new Worker(WORKER_SOURCE, {
      eval: true,
      execArgv: [],
      workerData,
      transferList: [port2],
    }).unref();
  }
  Atomics.store(thread.done, 0, 0);
  thread.port.postMessage({ method, args });
  // The notification of the previous call may come only now, so waking up does not mean that the reply is there.
  while (Atomics.wait(thread.done, 0, 0, THREAD_TIMEOUT) === 'ok');
  return receiveMessageOnPort(thread.port)?.message;
}
