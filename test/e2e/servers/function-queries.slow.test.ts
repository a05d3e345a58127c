/** A call is a compound request exactly if its functions may run two queries that see different commits. */

import { test as anyTest, expect } from 'vitest';
import { missingPostgres } from '../../support/servers.ts';
import { outcomesOf, serverOfFile, unlike } from './readings.ts';

const test = anyTest.skipIf(missingPostgres);
const db = serverOfFile();

const READ = 'SELECT balance INTO a FROM accounts';
const LOG = 'INSERT INTO log (id) VALUES (1)';

const plpgsql = (name: string, body: string, attributes = 'RETURNS int') =>
  `CREATE FUNCTION ${name}() ${attributes} LANGUAGE plpgsql AS $$ DECLARE a int; BEGIN ${body}; RETURN NULL; END $$`;

/** The bodies of functions, by whether they may run several queries. */
const SEVERAL = [
  `${READ}; ${READ}`,
  'a := (SELECT balance FROM "accounts"); a := a + (SELECT balance FROM public.accounts)',
  `IF EXISTS (TABLE accounts) THEN ${LOG}; END IF`,
  `IF now() IS NULL THEN NULL; ELSIF EXISTS (TABLE log) THEN NULL; ELSE ${LOG}; END IF`,
  `IF true THEN ${READ}; ELSE NULL; END IF; ${READ}`,
  `FOR i IN 1..2 LOOP ${READ}; END LOOP`,
  `EXECUTE 'TABLE log'; EXECUTE 'TABLE log'`,
  `EXECUTE 'SELECT total()'`,
  'a := one() + one()',
  'a := steady(); a := steady()',
  `PERFORM pg_advisory_xact_lock(1); ${LOG}`,
];
const SINGLE = [
  `${READ}; -- ${READ};\n RAISE NOTICE '${READ}; ${READ}'`,
  'a := (SELECT balance FROM accounts) + (SELECT count(*) FROM log) + steady()',
  `IF a = 1 THEN ${LOG}; ELSIF a = 2 THEN ${READ}; ELSE IF true THEN ${LOG}; END IF; END IF`,
  `FOR a IN SELECT balance FROM accounts LOOP a := a + 1; END LOOP`,
  `FOR i IN 1..2 LOOP a := i; END LOOP; ${READ}`,
  `SELECT 1 INTO a; SELECT x INTO a FROM unnest('{1}'::int[]) x; ${LOG}; PERFORM pg_notify('log', '')`,
  'SELECT one() INTO a',
];

const SCHEMA = [
  'CREATE TABLE accounts AS SELECT 100 AS balance, 0 AS total; CREATE TABLE log (id int); CREATE TABLE orders (id int)',
  plpgsql('one', READ),
  plpgsql('total', `${READ}; ${READ}`),
  plpgsql('steady', `${READ}; ${READ}`, 'RETURNS int STABLE'),
  plpgsql('log', LOG),
  plpgsql('verify', `${READ}; ${LOG}`, 'RETURNS trigger'),
  'CREATE TRIGGER verify AFTER INSERT ON orders FOR EACH ROW EXECUTE FUNCTION verify()',
  plpgsql('place', 'INSERT INTO orders VALUES (1)'),
  'CREATE VIEW totals AS SELECT total()',
  `CREATE FUNCTION in_sql() RETURNS int LANGUAGE sql AS 'TABLE log; TABLE log'`,
  'CREATE FUNCTION atomic() RETURNS int BEGIN ATOMIC TABLE log; TABLE log; END',
  ...SEVERAL.map((body, index) => plpgsql(`several${index}`, body)),
  ...SINGLE.map((body, index) => plpgsql(`single${index}`, body)),
].join(';');

test('only the statements that may run several queries in functions are compound', async () => {
  await db().seed(SCHEMA);
  const compound = [
    ...SEVERAL.map((_, index) => `SELECT several${index}()`),
    ...['SELECT in_sql()', 'SELECT * FROM public."atomic" ()', 'SELECT one() - one()'],
    ...['TABLE totals', 'SELECT place()', 'INSERT INTO orders VALUES (1)', 'EXECUTE early'],
  ];
  const simple = [
    ...SINGLE.map((_, index) => `SELECT single${index}()`),
    ...['SELECT steady(), steady()', 'SELECT log()', 'SELECT total FROM accounts'],
    ...['UPDATE orders SET id = 2', 'SELECT FROM orders FOR UPDATE'],
  ];
  const before = 'PREPARE early AS SELECT total()';
  const outcomes = await outcomesOf(db(), [...compound, ...simple], { elapsed: 0, before });
  expect(unlike(outcomes.slice(0, compound.length), ['compound-request'])).toEqual([]);
  expect(unlike(outcomes.slice(compound.length), [])).toEqual([]);
});
