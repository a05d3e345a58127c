import { execFileSync } from 'node:child_process';
import { postgresProgram } from '../../support/servers.ts';

/** The output of pg_dump, without the random key that newer versions add. */
export const dumpOf = (url: string): string =>
  execFileSync(postgresProgram('pg_dump'), [url], { encoding: 'utf8' }).replace(
    /^\\(un)?restrict .*$/gm,
    '',
  );

/** Loads a file as Holds's message says, and throws on any error. */
export function load(url: string, file: string): void {
  execFileSync(postgresProgram('psql'), [url, '-v', 'ON_ERROR_STOP=1', '-f', file], {
    stdio: 'pipe',
  });
}
