/** Only code for Node.js may import this file, because a page has no environment variables. */

import { ORIGINAL } from './patch.ts';

/** The variables of the real process, without the proxies that Holds has put around `process.env`. */
export const realEnvironment = (): NodeJS.ProcessEnv =>
  Reflect.get(process.env, ORIGINAL) ?? process.env;
