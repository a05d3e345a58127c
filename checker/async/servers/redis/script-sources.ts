/**
 * Learns the sources of Lua scripts, which Holds needs to make them follow virtual time. A server never reveals a source, and a client that
 * names a script by its hash sends the source only if the server lacks it.
 */

import { sockets } from '../sockets.ts';
import { FrameReader } from '../wire.ts';
import { hashOf, type RedisRequest, toRedisRequest } from './commands.ts';
import { buffersOf, encode, firstFrame } from './resp.ts';

/** The scripts that clients have sent, by hash. A client sends each only once, even if it serves several checks. */
const sources = new Map<string, Buffer>();

/** The unknown hashes that clients have used since the last call of `askForScripts`. */
const used = new Set<string>();

/** The hashes for which Holds has made the server answer NOSCRIPT. */
const asked = new Set<string>();

let isAsking = false;

/** The server answers NOSCRIPT to this hash. */
const NO_SUCH_HASH = '0'.repeat(40);

/** The source of the script that a request runs, if it is known. It also notes any source that the request contains. */
export function sourceOf({ name, args: [first, second] }: RedisRequest): Buffer | undefined {
  if (name.startsWith('EVALSHA')) return sources.get(String(first).toLowerCase());
  const isLoad = name === 'SCRIPT' && String(first).toUpperCase() === 'LOAD';
  const source = isLoad ? second : /^EVAL(_RO)?$/.test(name) ? first : undefined;
  if (source !== undefined) sources.set(hashOf(source), source);
  return isLoad ? undefined : source;
}

/** Learns the scripts that clients have sent before the check. */
export function learnEarlierScripts(): void {
  const frames = sockets.scripts
    .splice(0)
    .flatMap((bytes) => new FrameReader(firstFrame).read(bytes));
  for (const { value } of frames) sourceOf(toRedisRequest(buffersOf(value)));
}

/** Whether a request runs Lua code whose source Holds has not seen, and which the server does not reveal. */
export const runsUnknownScript = (request: RedisRequest): boolean =>
  /^(FCALL|EVALSHA)/.test(request.name) && sourceOf(request) === undefined;

const isWorthAsking = (hash: string): boolean => !sources.has(hash) && !asked.has(hash);

/** Notes an unknown hash, and returns the request to send. During `askForScripts`, that is one which the server answers with NOSCRIPT. */
export function provokeSource(request: RedisRequest): RedisRequest {
  const { name, args } = request;
  if (!name.startsWith('EVALSHA')) return request;
  const hash = String(args[0]).toLowerCase();
  if (!isWorthAsking(hash)) return request;
  used.add(hash);
  if (!isAsking) return request;
  asked.add(hash);
  return { ...request, bytes: encode([name, NO_SUCH_HASH, ...args.slice(1)]) };
}

/**
 * Asks once for each unknown script of the last execution, and returns whether any of them is now known.
 * @param repeat repeats that execution without evaluating it, because a client that preloads its scripts fails on NOSCRIPT
 */
export async function askForScripts(repeat: () => Promise<unknown>): Promise<boolean> {
  isAsking = true;
  try {
    while ([...used].some(isWorthAsking)) {
      const before = asked.size;
      await repeat();
      if (asked.size === before) break;
    }
    return [...used].some((hash) => sources.has(hash));
  } finally {
    isAsking = false;
    used.clear();
  }
}
