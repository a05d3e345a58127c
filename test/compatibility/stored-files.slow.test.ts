/** Opens the files that earlier releases have saved, one set for each format. README.md lists the sets. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { parseResults } from '../../checker/commands/result-files/parse-results.ts';
import { RESULTS } from '../../checker/commands/result-files/results-json.ts';
import { traceFromJson } from '../../checker/output/render/trace-json.ts';
import { type TestPostgres, testPostgres } from '../e2e/servers/test-postgres.ts';
import { missingPostgres } from '../support/servers.ts';
import { FROZEN } from './frozen-project.ts';
import { expectSameEnding, specsIn, tracesIn } from './projects.ts';

const STORED = 'test/compatibility/stored';
const sets = readdirSync(STORED).map((name) => `${STORED}/${name}`);
const needsServer = (set: string) => existsSync(`${set}/schema.sql`);
const read = (path: string) => readFileSync(path, 'utf8');

/** The settings that async code has gained, with the values that a file without them stands for. */
const ADDED_SETTINGS = { lateStart: 0, slowCall: 0 };

interface Search {
  readonly parameters?: Readonly<Record<string, unknown>>;
  readonly instead?: Readonly<Record<string, unknown>>;
  readonly revisions?: readonly string[];
}

const CURRENT_NAMES: Readonly<Record<string, string>> = {
  interruptions: 'preemptions',
  answers: 'maxSteps',
};

const renamed = (settings: object) =>
  Object.fromEntries(
    Object.entries(settings).map(([name, value]) => [CURRENT_NAMES[name] ?? name, value]),
  );

/** A stored scope, variant or trace as it must be read. In these files, only async code from before 2.0 has `interruptions` beside `pause`. */
function migrated({ revisions, ...search }: Search): Search {
  const { parameters = {}, instead } = search;
  const settings = 'interruptions' in parameters &&
    'pause' in parameters && {
      parameters: { ...ADDED_SETTINGS, ...renamed(parameters) },
      ...(instead && { instead: renamed(instead) }),
    };
  const ofNodes = 'silentBreaks' in parameters && {
    parameters: { partition: 0, pause: 0, ...parameters },
  };
  // Only guided search still has revisions of this kind.
  const live = revisions?.filter((name) => name.startsWith('guided search')) ?? [];
  return { ...search, ...settings, ...ofNodes, ...(live[0] && { revisions: live }) };
}

/** The results of a spec as they must be read. The first format has the figures of its only search beside the properties. */
function migratedResults(saved: Record<string, unknown>): object {
  const { parameters, states, transitions, depth, ...others } = saved;
  const scope = { name: null, parameters, states, transitions, depth };
  const results = { picture: null, scopes: [scope], ...others } as Record<string, unknown>;
  const all = (name: string) => (results[name] as readonly Search[]).map(migrated);
  return { ...results, scopes: all('scopes'), variants: all('variants') };
}

const resultsIn = (set: string): readonly object[] =>
  JSON.parse(read(`${set}/${RESULTS}`)).map(migratedResults);

test('the sets have every format', () => {
  const formats = (files: readonly { format?: unknown }[]) => new Set(files.map((f) => f.format));
  expect(formats(sets.flatMap(resultsIn))).toEqual(new Set([undefined, 2, 3, 4]));
  expect(formats(tracesIn(STORED).map((path) => JSON.parse(read(path))))).toEqual(
    new Set(['holds-trace/1', 'holds-trace/2', 'holds-trace/3', 'holds-trace/4']),
  );
});

test.each([...sets, FROZEN])('the results of %s open whole', (set) => {
  expect(parseResults(read(`${set}/${RESULTS}`))).toEqual({ results: resultsIn(set) });
});

test.each(tracesIn(STORED))('%s opens whole', (path) => {
  expect(traceFromJson(read(path))).toEqual(migrated(JSON.parse(read(path))));
});

function testReplays(set: string): void {
  for (const path of tracesIn(set))
    test(`${path} replays`, async () => {
      await expectSameEnding(path, await specsIn(`${set}/specs`));
    });
}

for (const set of sets) if (!needsServer(set)) testReplays(set);

describe.skipIf(missingPostgres)('with PostgreSQL', () => {
  let postgres: TestPostgres;
  const withServer = sets.filter(needsServer);

  beforeAll(async () => {
    postgres = await testPostgres();
    await postgres.seed(withServer.map((set) => read(`${set}/schema.sql`)).join(''));
    vi.stubEnv('DATABASE_URL', postgres.url);
  });
  afterAll(async () => {
    // The server would wait for the idle connections in the pools of the specs.
    const pools =
      "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = 'app_test'";
    await postgres.sql('postgres', pools);
    await postgres.stop();
  });

  for (const set of withServer) testReplays(set);
});
