/** A decoder for the VLQ `mappings` of a source map, with which locations in the bundle are traced back to the user's files. */

const BASE64 = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/';
const DIGITS = new Int8Array(128);
for (const [value, digit] of [...BASE64].entries()) DIGITS[digit.charCodeAt(0)] = value;

const COMMA = 44;

/**
 * Reads the `mappings` of a source map row by row. Most rows of a bundle may belong to packages, and a library would allocate their
 * segments too.
 */
export class MappingReader {
  /** The offset of the next row in the mappings. */
  offset = 0;
  #mappings;
  /** The column, source, source line, source column and name of the last segment, to which the next one is relative. */
  #fields;

  /** @param state the `state` of a reader at the position where these mappings begin */
  constructor(mappings, state = [0, 0, 0]) {
    this.#mappings = mappings;
    this.#fields = Int32Array.of(0, ...state, 0);
  }

  get state() {
    return [...this.#fields.subarray(1, 4)];
  }

  /**
   * Reads some rows.
   * @param visit receives the relative row, and the column, source, source line and source column of each segment, all counted from 0. A
   * reader that began at the first row also passes the index of the segment's name, or -1
   */
  read(rows, visit) {
    for (let row = 0; row < rows; row++) {
      const end = this.#mappings.indexOf(';', this.offset);
      this.#readRow(end < 0 ? this.#mappings.length : end, row, visit);
    }
  }

  #readRow(end, row, visit) {
    const mappings = this.#mappings;
    const fields = this.#fields;
    fields[0] = 0;
    for (let offset = this.offset, field = 0, value = 0, shift = 0; offset <= end; offset++) {
      const code = offset < end ? mappings.charCodeAt(offset) : COMMA;
      if (code === COMMA) {
        if (field > 1)
          visit?.(row, fields[0], fields[1], fields[2], fields[3], field > 4 ? fields[4] : -1);
        field = 0;
        continue;
      }
      // A number is a sequence of five-bit digits, with its sign in the lowest bit.
      value |= (DIGITS[code] & 31) << shift;
      shift += 5;
      if (DIGITS[code] & 32) continue;
      fields[field++] += (value >>> 1) * (1 - 2 * (value & 1));
      value = shift = 0;
    }
    this.offset = end + 1;
  }
}
