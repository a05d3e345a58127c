import { closeSync, fsyncSync, openSync, readSync, writeSync } from 'node:fs';
import { crc32 } from 'node:zlib';
import { DiskFull } from '../../../language/errors.ts';

/** The length and checksum of a file's contents. */
export interface FileExtent {
  readonly bytes: number;
  readonly sum: number;
}

const EMPTY: FileExtent = { bytes: 0, sum: 0 };

/** The number of bytes that are read at once to verify the checksum. */
const CHUNK = 2 ** 22;

/** An append-only data file of a `--disk` search. A checkpoint only needs to record its length and checksum. */
export class AppendOnlyFile {
  extent: FileExtent;
  readonly #file: number;

  /** @param extent the prefix that an earlier run wrote. Anything after it is overwritten */
  constructor(path: string, extent?: FileExtent) {
    this.extent = extent ?? EMPTY;
    this.#file = detectingDiskFull(() => openSync(path, extent === undefined ? 'w+' : 'r+'));
  }

  get isIntact(): boolean {
    const { bytes, sum } = this.extent;
    const chunk = new Uint8Array(Math.min(CHUNK, bytes));
    let actualSum = 0;
    for (let index = 0; index < bytes; index += CHUNK) {
      const part = chunk.subarray(0, Math.min(CHUNK, bytes - index));
      if (!this.read(index, part)) return false;
      actualSum = crc32(part, actualSum);
    }
    return actualSum === sum;
  }

  /** @throws DiskFull */
  add(ints: ArrayBufferView): void {
    const data = bytesOf(ints);
    const { bytes, sum } = this.extent;
    for (let index = 0; index < data.length; )
      index += detectingDiskFull(() =>
        writeSync(this.#file, data, index, data.length - index, bytes + index),
      );
    if (data.length > 0) this.extent = { bytes: bytes + data.length, sum: crc32(data, sum) };
  }

  /** Fills an array from a byte offset. Returns false if the file is too short. */
  read(from: number, into: ArrayBufferView): boolean {
    const bytes = bytesOf(into);
    for (let index = 0; index < bytes.length; ) {
      const bytesRead = readSync(this.#file, bytes, index, bytes.length - index, from + index);
      if (bytesRead === 0) return false;
      index += bytesRead;
    }
    return true;
  }

  /** Waits until all data has reached the disk. @throws DiskFull, which some file systems report only at this point */
  sync(): void {
    detectingDiskFull(() => fsyncSync(this.#file));
  }

  close(): void {
    closeSync(this.#file);
  }
}

const bytesOf = ({ buffer, byteOffset, byteLength }: ArrayBufferView): Uint8Array =>
  new Uint8Array(buffer, byteOffset, byteLength);

/** Runs a function that writes files. @throws DiskFull if the disk is full */
export function detectingDiskFull<Result>(write: () => Result): Result {
  try {
    return write();
  } catch (error) {
    const code = error instanceof Error && 'code' in error ? error.code : undefined;
    if (code === 'ENOSPC' || code === 'EDQUOT') throw new DiskFull('The disk is full.');
    throw error;
  }
}
