import { once } from 'node:events';
import { createServer } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { PostgresClient } from '../../../../checker/async/servers/postgres/client.ts';
import { errorMessage } from '../../../../checker/async/servers/postgres/messages.ts';
import { parseEndpoint } from '../../../../checker/async/servers/url.ts';
import { freePort } from '../../../support/servers.ts';

test.each([
  // This is the reply of PgBouncer 1.18.
  ['08P01', 'unsupported startup parameter: options', 'PgBouncer, so connect directly'],
  ['3D000', 'database "app_test" does not exist', 'Check the user, the password and the database'],
])('a login that fails with %s gets its own remedy', async (code, text, remedy) => {
  const port = await freePort();
  const server = createServer((socket) => socket.resume().end(errorMessage(code, text).bytes));
  await once(server.listen(port, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  const url = `postgres://me@127.0.0.1:${port}/app_test`;
  const client = new PostgresClient(parseEndpoint('db', { kind: 'postgres', url }));
  await expect(client.logIn()).rejects.toThrow(new RegExp(`${text}\\. .*${remedy}`));
  await client.control.close();
});
