/** How the writes that arrive together are cut into reads. TCP keeps no boundaries, so none of these ways is a fault. */

/**
 * - `apart`: each write is one read.
 * - `merged`: all writes in flight are one read.
 * - `shifted`: each read ends in the middle of the next write.
 * - `split`: each byte is one read.
 */
export type Framing = 'apart' | 'merged' | 'shifted' | 'split';

/** A long write is split into single bytes only at its beginning and its end. */
const [HEAD, TAIL] = [1024, 64];

/**
 * @param writes one, unless they are `merged` or `shifted`
 * @param adjust moves the cuts that lie inside a secret
 */
export function readsOf(
  writes: readonly Buffer[],
  framing: Framing,
  adjust: (bytes: Buffer, cuts: readonly number[]) => readonly number[],
): readonly Buffer[] {
  if (framing === 'apart') return writes;
  const bytes = Buffer.concat(writes);
  if (framing === 'merged') return [bytes];
  const cuts = adjust(bytes, framing === 'split' ? byteCuts(bytes) : middles(writes).slice(1));
  return [0, ...cuts].map((start, index) => bytes.subarray(start, cuts[index]));
}

function middles(writes: readonly Buffer[]): readonly number[] {
  let end = 0;
  return writes.map(({ length }) => {
    end += length;
    return end - Math.ceil(length / 2);
  });
}

/** Whether a byte of UTF-8 continues a character. */
export const isInCharacter = (byte: number): boolean => byte >> 6 === 2;

/** Between the single bytes, the first character of several bytes is cut too. */
function byteCuts(bytes: Buffer): readonly number[] {
  const tail = bytes.length - TAIL;
  const inCharacter = HEAD + 1 + bytes.subarray(HEAD + 1).findIndex(isInCharacter);
  const cuts: number[] = [];
  for (let cut = 1; cut < bytes.length; cut++)
    if (cut <= HEAD || cut >= tail || cut === inCharacter) cuts.push(cut);
  return cuts;
}
