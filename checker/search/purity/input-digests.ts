/** Keeps the digests of the external inputs that have been read. It needs nothing of Node.js, because a browser may load its readers. */

/** The digests of the inputs of a program, by descriptions such as `the file limits.json`. */
export type InputDigests = Readonly<Record<string, string>>;

/** Only `external-inputs.ts` changes this. */
export const digests = new Map<string, string>();

export const inputDigests = (): InputDigests => Object.fromEntries(digests);
