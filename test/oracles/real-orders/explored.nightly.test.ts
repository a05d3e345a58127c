import { afterAll, beforeAll, describe, test } from 'vitest';
import { missingRedis } from '../../support/servers.ts';
import { connect, disconnect, expectExplored } from './explored.ts';

describe.skipIf(missingRedis)('recorded orders', () => {
  beforeAll(connect);
  afterAll(disconnect);

  test.each(['a snapshot', 'a live fake'])('are explored with %s', expectExplored);
});
