/**
 * Finds the secrets in a stream of bytes, and chooses where a read or a break ends inside one. A single byte of a secret could not be
 * recognised in a trace, so each secret is cut in only one place.
 */

import { getOrCreate } from '../../../language/collections.ts';
import {
  MIN_PIECE_LENGTH,
  notePieces,
  type SecretSpan,
  type SecretStrings,
} from '../../../language/values/secret-pieces.ts';
import { findSecrets, MIN_SECRET_LENGTH, piecesOf } from '../../../language/values/secrets.ts';
import { type End, MAX_READ } from '../sockets/tcp.ts';
import { type Framing, isInCharacter, readsOf } from './framing.ts';

/** The writes within this many bytes on either side are searched for the rest of a secret. A longer one is known by its pieces. */
const REACH = 256;

export interface SecretInWrite extends SecretSpan {
  /** Whether the rest of the secret is in other writes, or has not been written. */
  readonly isPart: boolean;
}

/** The secrets in a write, given the writes before and after it. One that lies only partly in it is hidden piece by piece from now on. */
export function secretsIn(
  before: readonly Buffer[],
  bytes: Buffer,
  after: readonly Buffer[],
  pieces?: SecretStrings,
): readonly SecretInWrite[] {
  const head = nearest(before.toReversed()).reverse();
  const offset = Buffer.concat(head).length;
  const stream = Buffer.concat([...head, bytes, ...nearest(after)]).toString('latin1');
  return findSecrets(stream, pieces).flatMap((found) => {
    const first = Math.max(found.start - offset, 0);
    const last = Math.min(found.end - offset, bytes.length);
    if (first >= last) return [];
    const isPart = found.isPart || last - first < found.end - found.start;
    // A very short part can be recognised only together with its neighbours.
    const start = Math.max(Math.min(first, last - MIN_PIECE_LENGTH), 0);
    const end = Math.min(Math.max(last, start + MIN_PIECE_LENGTH), bytes.length);
    // A long write takes several reads in any framing.
    if (isPart || bytes.length > MAX_READ) hidePieces(found.name, [bytes.subarray(start, end)]);
    return [{ start, end, name: found.name, isPart }];
  });
}

function nearest(writes: readonly Buffer[]): Buffer[] {
  const near: Buffer[] = [];
  let length = 0;
  for (const write of writes) {
    if (length >= REACH) break;
    near.push(write);
    length += write.length;
  }
  return near;
}

/** Hides all pieces of a secret, and returns them. Of the actual parts, even a short one is recognised if it is not ASCII. */
function hidePieces(name: string, parts: readonly Buffer[]): SecretStrings {
  const texts = parts
    .filter((part) => part.length >= MIN_PIECE_LENGTH || part.some((byte) => byte > 127))
    .flatMap((part) => [part.toString(), part.toString('latin1'), part.toString('hex')]);
  const pieces = new Map([...piecesOf(name), ...texts].map((text) => [text, name]));
  notePieces(pieces);
  return pieces;
}

/** The cuts of one execution. They depend only on its bytes, so a repetition with a log makes the same ones. */
export class SecretCuts {
  /** The pieces that it has made, which a node may send on. */
  readonly #pieces = new Map<string, string>();
  readonly #delivered = new Map<End, Buffer[]>();

  /** @param writes have just been taken from the inbox of `end` */
  readsOf(end: End, writes: readonly Buffer[], framing: Framing): readonly Buffer[] {
    const reads = readsOf(writes, framing, (bytes, cuts) => this.#adjust(end, bytes, cuts));
    getOrCreate(this.#delivered, end, () => []).push(...writes);
    return reads;
  }

  /** The part of a write that arrives if its connection breaks halfway. */
  halfOf(end: End, write: Buffer): Buffer {
    return write.subarray(0, this.#adjust(end, write, [write.length >> 1])[0]);
  }

  /** Replaces the cuts inside each secret by one. */
  #adjust(end: End, bytes: Buffer, cuts: readonly number[]): readonly number[] {
    const earlier = this.#delivered.get(end) ?? [];
    const later = end.inbox.map((segment) => segment.bytes);
    let adjusted = cuts;
    for (const secret of secretsIn(earlier, bytes, later, this.#pieces)) {
      const isInside = (cut: number) => cut > secret.start && cut < secret.end;
      if (!cuts.some(isInside)) continue;
      const size = headSizeOf(bytes.subarray(secret.start, secret.end));
      const place = secret.start + size;
      const parts = [bytes.subarray(secret.start, place), bytes.subarray(place, secret.end)];
      for (const [piece, name] of hidePieces(secret.name, parts)) this.#pieces.set(piece, name);
      adjusted = adjusted.map((cut) => (isInside(cut) ? place : cut));
    }
    return [...new Set(adjusted)];
  }
}

/** A secret is cut inside a character if possible, and otherwise in the middle. A short piece has been cut before, and stays whole. */
function headSizeOf(secret: Buffer): number {
  const inCharacter = 1 + secret.subarray(1).findIndex(isInCharacter);
  if (inCharacter > 0) return inCharacter;
  return secret.length < MIN_SECRET_LENGTH ? secret.length : secret.length >> 1;
}
