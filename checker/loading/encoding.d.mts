/** The type of the function in `encoding.mjs`, which explains why a file is not valid UTF-8. */

export function describeEncodingError(bytes: Uint8Array, firstLine?: number): string | undefined;
