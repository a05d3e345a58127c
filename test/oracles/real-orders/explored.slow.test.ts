import { afterAll, beforeAll, describe, test } from 'vitest';
import { missingRedis } from '../../support/servers.ts';
import { connect, disconnect, expectExplored } from './explored.ts';

describe.skipIf(missingRedis)('recorded orders', () => {
  beforeAll(connect);
  afterAll(disconnect);

  test('are explored with a real server', () => expectExplored('a real server'));
});
