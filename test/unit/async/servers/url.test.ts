import { inspect } from 'node:util';
import { expect, test } from 'vitest';
import { postgres } from '../../../../checker/async/servers/server.ts';
import { parseEndpoint } from '../../../../checker/async/servers/url.ts';

test.each([
  ['postgres://me:hush@127.0.0.1/app_test', 'localhost:5432/app_test'],
  ['postgresql://[::1]:6543/app_test?sslmode=disable&password=hush', 'localhost:6543/app_test'],
  ['postgres://me:hush@/app_test?host=/run/pg', '/run/pg/.s.PGSQL.5432/app_test'],
  ['postgres://me:h%75sh@%2Frun%2Fpg:7/app_test', '/run/pg/.s.PGSQL.7/app_test'],
])('%s is taken apart', (url, location) => {
  expect(parseEndpoint('db', { kind: 'postgres', url })).toMatchObject({
    label: `db (PostgreSQL at ${location})`,
    password: 'hush',
  });
});

test.each([
  ['postgres', undefined, 'is undefined'],
  ['postgres', '', 'is empty'],
  ['postgres', { password: 'hush' }, 'is not valid'],
  ['postgres', 'host=localhost password=hush', 'is not valid'],
  ['postgres', 'postgres://me:12/hush@localhost/app_test', 'is not valid'],
  ['postgres', 'postgres://me:12?hush@localhost/app_test', 'is not valid'],
  ['postgres', 'postgres://me:hush%@localhost/app_test', 'is not valid'],
  ['postgres', 'mysql://me:hush@localhost/app_test', 'is not valid'],
  ['postgres', 'postgres://me:hush@localhost/app_test?sslmode=require', 'TLS'],
  ['redis', 'rediss://:hush@localhost', 'TLS'],
] as const)('%s(%j) is rejected without its password', (kind, url, reason) => {
  const parse = () => parseEndpoint('db', { kind, url });
  expect(parse).toThrow(reason);
  expect(parse).not.toThrow('hush');
});

test('printing a server shows no password', () => {
  const server = postgres('postgres://me:hush@localhost/app_test');
  expect(inspect(server, { showHidden: true, depth: null })).not.toContain('hush');
});
