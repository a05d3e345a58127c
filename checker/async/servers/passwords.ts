/** Redacts database passwords from reports, traces and errors. */

import { ModelError } from '../../language/errors.ts';

/** The password in a URL, also if an abbreviation has truncated it, and in a connection string. A port is no password. */
const IN_URL = /(?<=:\/\/[^\s:/]*:)(?!\d+[/…]\S*@|\d+…)(?:\S*(?=@)|[^\s/]*…)/g;
const IN_SETTING = /(?<=password=)(?![$?])(?:'[^']*'|[^\s&'"]+)/gi;

/** Patterns for the passwords of the servers that this process has used, wherever they occur as whole words. */
const patterns = new Map<string, RegExp>();

/** From now on, hides this password outside URLs too, unless it is an everyday word of reports, such as `test` or `postgres`. */
export function notePassword(password: string | undefined, publicText: string): void {
  if (password === undefined || password.length < 4) return;
  if (`password ${publicText}`.toLowerCase().includes(password)) return;
  const escaped = password.replace(/[^\w\s]/g, '\\$&');
  patterns.set(password, new RegExp(`(?<!\\w)${escaped}(?!\\w)`, 'g'));
}

export const withoutPasswords = (text: string): string =>
  [...patterns.values(), IN_URL, IN_SETTING].reduce(
    (rest, pattern) => rest.replace(pattern, '…'),
    text,
  );

/** Hides the passwords in all strings of JSON data. */
export const dataWithoutPasswords = <Data extends object>(data: Data): Data =>
  JSON.parse(JSON.stringify(data), (_, value) =>
    typeof value === 'string' ? withoutPasswords(value) : value,
  );

/** A rejection may quote an error of the code, which test runners also print as its cause. */
export function rethrowWithoutPasswords(error: unknown): never {
  for (const candidate of error instanceof ModelError ? [error, Object(error.cause)] : [])
    for (const field of ['message', 'stack'])
      if (typeof candidate[field] === 'string')
        Reflect.set(candidate, field, withoutPasswords(candidate[field]));
  throw error;
}
