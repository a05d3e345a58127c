// Bugs that Holds has found in the async code of unchanged npm packages. Each has a harness, and a script that confirms it without Holds.
import { spawn } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { pages, write } from '../../support/pages.ts';
import { missingRecentNode, recentNode } from '../../support/recent-node.ts';
import { missingPostgres } from '../../support/servers.ts';
import { ended, offlineEnv } from '../../unit/commands/cli/started.ts';
import { type TestPostgres, testPostgres } from '../servers/test-postgres.ts';
import { expectWellTyped, installedPackages } from './harnesses.ts';

const SOURCES = 'test/e2e/package/async-packages';
const FILES = readdirSync(SOURCES).filter((name) => /\.m[jt]s$/.test(name));
const source = (name: string) => readFileSync(join(SOURCES, name), 'utf8');
let folder = '';

beforeAll(() => {
  folder = mkdtempSync(join('test', '.async-packages-'));
  symlinkSync(installedPackages(SOURCES), join(folder, 'node_modules'));
  write(folder, new Map(FILES.map((name) => [name, source(name)])));
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** The Node.js that runs a package, and the database that it may use. */
interface Runtime {
  readonly node: string;
  readonly url?: string;
}

const THIS_NODE: Runtime = { node: process.execPath };

async function run({ node, url }: Runtime, ...args: readonly string[]) {
  const env = { ...offlineEnv(), DATABASE_URL: url };
  const { code, out, err } = await ended(spawn(node, args, { cwd: folder, env }));
  return { code, text: out + err };
}

const check = (runtime: Runtime, line: string) =>
  run(runtime, resolve('checker/commands/cli/holds.mjs'), 'check', ...line.split(' '));

/** Expects a harness to violate a property, after the number of steps that its row in the manual gives. Returns the report. */
async function expectViolation(runtime: Runtime, line: string, property: string): Promise<string> {
  const rows = pages.get('docs/explanations/real-world-bugs.md')?.split('\n');
  const row = rows?.find((one) => one.includes(`| \`${line}\` |`));
  const steps = row?.split('|').at(-2)?.trim();
  const { code, text } = await check(runtime, line);
  expect(text).toContain(`"${property}" fails after ${steps} steps`);
  expect(code).toBe(1);
  return text;
}

async function expectOutput(runtime: Runtime, script: string, output: RegExp): Promise<void> {
  expect(await run(runtime, script)).toEqual({ code: 0, text: expect.stringMatching(output) });
}

describe('async-lock lets two jobs hold the lock together', () => {
  test('with Holds', () =>
    expectViolation(THIS_NODE, 'async-lock.mts', 'jobs without a limit exclude each other'));

  test('without Holds', () => expectOutput(THIS_NODE, 'async-lock-plain.mjs', /together: 2\n/));
});

describe('a resource of generic-pool survives drain and clear', () => {
  test('with Holds', () =>
    expectViolation(THIS_NODE, 'generic-pool.mts', 'the shutdown closes every connection'));

  test('without Holds', () =>
    expectOutput(THIS_NODE, 'generic-pool-plain.mjs', /was rejected.*never destroyed: 1\n/s));
});

describe('p-debounce runs a call after its abort', () => {
  test('with Holds', () =>
    expectViolation(THIS_NODE, 'p-debounce.mts', 'no save begins after the abort'));

  test('only with a late start', async () => {
    const { code, text } = await check(THIS_NODE, 'p-debounce.mts --set lateStart=0');
    expect(code, text).toBe(0);
  });

  test('without Holds', () =>
    expectOutput(THIS_NODE, 'p-debounce-plain.mjs', /"a" before the abort.*"ab" after the abort/s));
});

describe.each([
  ['expiry-map', 'no item expires early', /the key is gone/],
  ['p-ratelimit', 'an idle limiter admits', /idle limiter is rejected/],
  ['batshit', 'no fetch survives an abort', /the second fetch returns its item/],
  ['ttlcache', 'only items are disposed', /Disposing of undefined/],
])('%s violates "%s"', (name, property, output) => {
  test('with Holds', () => expectViolation(THIS_NODE, `${name}.mts`, property));

  test('without Holds', () => expectOutput(THIS_NODE, `${name}-plain.mjs`, output));
});

describe.skipIf(missingPostgres ?? missingRecentNode)('pg-boss', () => {
  let server: TestPostgres;
  let runtime: Runtime;
  beforeAll(async () => {
    server = await testPostgres();
    runtime = { node: recentNode(), url: server.url };
  });
  beforeEach(() => server.sql('app_test', 'DROP SCHEMA IF EXISTS pgboss CASCADE'));
  afterAll(() => server.stop());

  describe('loses a cancel that races with fail', () => {
    test('with Holds', async () => {
      const report = await expectViolation(
        runtime,
        'pg-boss-cancel.mts',
        'the outcome is serializable',
      );
      expect(report).toMatch(/state\s+has\s+retry\s+instead\s+of\s+cancelled/);
    });

    test('without Holds', () =>
      expectOutput(runtime, 'pg-boss-cancel-plain.mjs', /a cancelled job was fetched again/));
  });

  describe('drops the data of an upsert', () => {
    test('with Holds', () =>
      expectViolation(runtime, 'pg-boss-upsert.mts', 'an upsert writes a job'));

    test('without Holds', () =>
      expectOutput(runtime, 'pg-boss-upsert-plain.mjs', /wrote nothing. Jobs with its key: 1\n/));
  });
});

test('the harnesses and scripts are well typed, without casts', () => {
  expectWellTyped(folder, FILES, { allowJs: true, checkJs: true });
});
