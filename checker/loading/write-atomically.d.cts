/** The types of the functions in `write-atomically.cjs`. */

export function writeAtomically(
  files: Iterable<readonly [path: string, content: string | Uint8Array]>,
  options?: { readonly flush?: boolean },
): void;

export function writerOfDraft(path: string): number | undefined;
