import { afterAll, describe, test } from 'vitest';
import { missingPostgres, missingRedis } from '../../support/servers.ts';
import * as connections from './connection-situations.ts';
import * as halfOpen from './half-open-situations.ts';
import * as idle from './idle-situations.ts';
import * as sessions from './session-situations.ts';
import { startServers } from './setup.ts';

const missing = missingPostgres ?? missingRedis;

if (missing === undefined) {
  const setup = await startServers();
  await setup.seed();
  afterAll(setup.stop);
  for (const [name, declare] of Object.entries({
    ...sessions,
    ...connections,
    ...halfOpen,
    ...idle,
  }))
    describe(name, () => declare(setup));
} else test.skip(missing, () => {});
