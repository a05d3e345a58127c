/** The type of the function in `utf8.mjs`. */

export function decodeUtf8(bytes: Uint8Array): string;
