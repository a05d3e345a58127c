/** Copies a `Request` that a task passes to a fake. It is one entry in the table of built-in objects that snapshots support. */

import { abortSearch } from '../../runtime/runtime.ts';

/** A body can only be read asynchronously, and only once, so a snapshot cannot keep it. */
const unreadableBody = () =>
  new ReadableStream(
    {
      pull: () =>
        abortSearch(
          'a fake reads the body of a Request, which Holds cannot copy. Pass the body as a separate argument, or write world: () => ({ … }), which creates live fakes that receive the request itself.',
        ),
    },
    { highWaterMark: 0 },
  );

/** The options that a copy has in common with its original, apart from the method, the headers, the signal and the body. */
const OPTIONS = [
  'cache',
  'credentials',
  'integrity',
  'keepalive',
  'mode',
  'redirect',
  'referrer',
  'referrerPolicy',
];

export const request = {
  matches: (object: object) => Object.prototype.toString.call(object) === '[object Request]',
  read: (original: Request) => [
    original.url,
    original.method,
    original.headers,
    original.signal,
    original.body !== null,
    ...OPTIONS.map((name) => Reflect.get(original, name)),
  ],
  create([url, method, headers, signal, hasBody, ...options]: readonly unknown[]): Request {
    const init = {
      ...Object.fromEntries(OPTIONS.map((name, index) => [name, options[index]])),
      method,
      headers,
      signal: Reflect.get(AbortSignal.prototype, 'aborted', signal) ? signal : null,
      ...(hasBody === true && { body: unreadableBody(), duplex: 'half' }),
    };
    // The constructor derives a signal of its own, which would not reject the uses that a copy cannot serve.
    return Object.defineProperty(Reflect.construct(Request, [url, init]), 'signal', {
      value: signal,
    });
  },
  keys: (original: Request) => Object.keys(original),
};
