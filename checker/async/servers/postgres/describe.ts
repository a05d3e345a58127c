/** Formats PostgreSQL's responses and notifications for the steps of a trace, such as `→ 1 row`. */

import { printable, type WireResponse } from '../wire.ts';
import { bytesOf, cellsOf, errorIn, type Message } from './messages.ts';

const LONGEST_VALUE = 24;
const ROWS_SHOWN = 3;
const COLUMNS_SHOWN = 4;

/** A value as SQL would write it. Long ones are mostly generated ids. */
export function formatCell(cell: Buffer | null): string {
  if (cell === null) return 'null';
  const text = printable(cell.toString('utf8', 0, 4 * LONGEST_VALUE));
  if (/^-?\d+(\.\d+)?$/.test(text)) return text;
  return `'${text.length > LONGEST_VALUE ? `${text.slice(0, 8)}…` : text}'`;
}

/** The names in the last row description. Each is followed by 18 bytes about its type. */
export function columnsIn(messages: readonly Message[]): readonly string[] {
  const body = messages.findLast(({ type }) => type === 'T')?.body ?? Buffer.alloc(2);
  let end = 2;
  return Array.from({ length: body.readUInt16BE(0) }, () => {
    const start = end;
    end = body.indexOf(0, start) + 19;
    return printable(body.toString('utf8', start, end - 19));
  });
}

/** Of a wide row, shows the first column, which is usually its key, and then the relevant ones. */
function formatRow({ body }: Message, names: readonly string[], matters?: ReadonlySet<string>) {
  const cells = cellsOf(body);
  const rank = (at: number) => Number(at > 0 && !matters?.has(names[at] ?? ''));
  const shown = [...cells.keys()]
    .sort((one, other) => rank(one) - rank(other))
    .slice(0, COLUMNS_SHOWN)
    .sort((one, other) => one - other)
    .map((at) => {
      const name = names.length === cells.length && names[at] !== '?column?' ? `${names[at]} ` : '';
      return name + formatCell(cells[at] ?? null);
    });
  return `(${shown.join(', ')}${cells.length > shown.length ? ', …' : ''})`;
}

function formatRows(
  rows: readonly Message[],
  names: readonly string[] = [],
  matters?: ReadonlySet<string>,
) {
  const shown = rows.slice(0, ROWS_SHOWN).map((row) => formatRow(row, names, matters));
  if (rows.length > ROWS_SHOWN) shown.push(`and ${rows.length - ROWS_SHOWN} more`);
  return `→ ${shown.join(' ')}`;
}

function formatTag(tag: string): string {
  const count = / (\d+)$/.exec(tag)?.[1];
  if (count === undefined) return tag === 'ROLLBACK' ? '→ rolled back' : '';
  return count === '1' ? '→ 1 row' : `→ ${count === '0' ? 'no' : count} rows`;
}

export function responseOf(messages: readonly Message[]): WireResponse {
  const bytes = bytesOf(messages);
  const error = errorIn(messages);
  if (error) return { bytes, text: `✗ ${error.code} ${printable(error.text)}`, shape: error.code };
  const completion = messages.findLast(({ type }) => type === 'C');
  const tag = completion?.body.toString().slice(0, -1) ?? '';
  const rows = messages.filter(({ type }) => type === 'D');
  if (rows.length === 0) return { bytes, text: formatTag(tag), shape: tag };
  const text = formatRows(rows);
  const named = (matters: ReadonlySet<string>, known: readonly string[] = []) =>
    formatRows(rows, known.length > 0 ? known : columnsIn(messages), matters);
  return { bytes, text, shape: tag, rows: { text, named } };
}

/** A notification has the sender's process id, the channel and the payload. */
export const notificationOf = ({ bytes, body }: Message): WireResponse => ({
  bytes,
  text: printable(body.toString('utf8', 4).replaceAll('\0', ' ').trim()),
  shape: 'notification',
});
