/** The private parts of Node.js on which the in-memory network relies. They have no published types, so this file declares them. */

import type { IncomingMessage } from 'node:http';
import type { Socket } from 'node:net';
import { InternalError } from '../../../language/errors.ts';

interface NativeClass {
  readonly prototype: object;
}

interface Bindings {
  /** A handle reports the sizes of its reads and writes in `streamBaseState`, at the positions that the other fields give. */
  readonly stream_wrap: {
    readonly streamBaseState: Int32Array;
    readonly kReadBytesOrError: number;
    readonly kArrayBufferOffset: number;
    readonly kBytesWritten: number;
    readonly kLastWriteWasAsync: number;
    readonly kLastWriteErr?: number;
  };
  readonly cares_wrap: Readonly<
    Record<'ChannelWrap' | 'GetAddrInfoReqWrap' | 'GetNameInfoReqWrap', NativeClass>
  >;
  readonly tcp_wrap: { readonly TCP: NativeClass };
  readonly pipe_wrap: { readonly Pipe: NativeClass };
}

export const binding = <Name extends keyof Bindings>(name: Name): Bindings[Name] =>
  Reflect.apply(Reflect.get(process, 'binding'), process, [name]);

/** The private symbol of an object that has this description. */
export const findSymbol = (object: object, description: string): symbol | undefined =>
  Object.getOwnPropertySymbols(object).find((symbol) => symbol.description === description);

export function symbolIn(object: object, description: string): symbol {
  const symbol = findSymbol(object, description);
  if (symbol === undefined)
    throw new InternalError(`Node.js ${process.version} lacks the symbol ${description}`);
  return symbol;
}

export const callMethod = (object: object, name: PropertyKey, ...args: readonly unknown[]) =>
  Reflect.apply(Reflect.get(object, name), object, args);

/** The parser that `node:http` has attached to a socket. */
export interface HttpParser {
  readonly socket: Socket | null;
  readonly incoming: IncomingMessage | null;
}

export const parserOf = (socket: Socket): HttpParser | undefined =>
  Reflect.get(socket, 'parser') ?? undefined;

const httpCommon = (): object => Object(process.getBuiltinModule('_http_common'));

/** Returns a socket's parser to its pool. Native code would otherwise keep it, and with it the whole execution, in memory. */
export function freeParser(socket: Socket): void {
  const parser = parserOf(socket);
  if (parser?.socket === socket) callMethod(httpCommon(), 'freeParser', parser, null, socket);
}

export function onMessageBegin(parser: HttpParser, listener: () => void): void {
  Reflect.set(parser, Reflect.get(httpCommon(), 'HTTPParser').kOnMessageBegin, listener);
}

const ERROR_NUMBERS = new Map(
  Array.from(process.getBuiltinModule('node:util').getSystemErrorMap(), ([number, [code]]) => [
    code,
    number,
  ]),
);

/** The status with which libuv reports an error such as `EPIPE`, or 0 for none. */
export const statusOf = (code: string | undefined): number => ERROR_NUMBERS.get(code ?? '') ?? 0;
