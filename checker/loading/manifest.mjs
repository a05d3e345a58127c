import { readFileSync } from 'node:fs';

/** The package.json of Holds. */
export const manifest = JSON.parse(readFileSync(new URL('../../package.json', import.meta.url)));
