import { afterAll, beforeAll, describe, test } from 'vitest';
import { missingPostgres } from '../../support/servers.ts';
import { expectStrongest, LEVELS, startServer, stopServer } from './isolation-page.ts';

describe.skipIf(missingPostgres)('PostgreSQL', { timeout: 900_000 }, () => {
  beforeAll(startServer, 60_000);
  afterAll(stopServer, 60_000);

  test.each(LEVELS)('the example gives the same result in ten runs at %s', (level, strongest) =>
    expectStrongest(level, strongest, 10),
  );
});
