import { afterAll, describe, test } from 'vitest';
import { missingPostgres, missingRedis } from '../../support/servers.ts';
import * as clocks from './clock-situations.ts';
import * as eventLoop from './event-loop-situations.ts';
import * as expiry from './expiry-situations.ts';
import * as postgres from './postgres-situations.ts';
import * as node from './process-situations.ts';
import * as redis from './redis-situations.ts';
import * as serial from './serializable-situations.ts';
import { startServers } from './setup.ts';

// The largest situations have the tag 'nightly'.
const missing = missingPostgres ?? missingRedis;

if (missing === undefined) {
  const setup = await startServers();
  await setup.seed();
  afterAll(setup.stop);
  for (const [name, declare] of Object.entries({
    ...postgres,
    ...redis,
    ...node,
    ...serial,
    ...clocks,
    ...expiry,
    ...eventLoop,
  }))
    describe(name, () => declare(setup));
} else test.skip(missing, () => {});
