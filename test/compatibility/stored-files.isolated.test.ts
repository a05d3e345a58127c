/** Opens the files that earlier releases have saved, one set for each format. README.md lists the sets. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { parseResults } from '../../checker/commands/result-files/parse-results.ts';
import { RESULTS } from '../../checker/commands/result-files/results-json.ts';
import { traceFromJson } from '../../checker/output/render/trace-json.ts';
import { type TestPostgres, testPostgres } from '../e2e/servers/test-postgres.ts';
import { missingPostgres } from '../support/servers.ts';
import { run } from '../unit/commands/cli/fake-io.ts';
import { expectToReplay, specsIn, tracesIn } from './projects.ts';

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
    new Set(['holds-trace/1', 'holds-trace/2', 'holds-trace/3']),
  );
});

test.each(sets)('the results of %s open whole', (set) => {
  expect(parseResults(read(`${set}/${RESULTS}`))).toEqual({ results: resultsIn(set) });
});

test.each(tracesIn(STORED))('%s opens whole', (path) => {
  expect(traceFromJson(read(path))).toEqual(migrated(JSON.parse(read(path))));
});

/** Times and texts may differ from those in a trace, but the violated property may not. */
function testReplays(set: string): void {
  for (const path of tracesIn(set))
    test(`${path} replays`, async () => {
      const report = await expectToReplay(path, await specsIn(`${set}/specs`));
      const { name, shows } = JSON.parse(read(path)).property;
      if (shows === 'violation') expect(report).toContain(`\nViolated: ${name}\n`);
    });
}

for (const set of sets) if (!needsServer(set)) testReplays(set);

test('--from continues a holds-trace/1 of async code, including its invisible steps', {
  tags: ['full'],
}, async () => {
  const set = `${STORED}/async-trace-1`;
  const saved = JSON.parse(read(`${set}/counterexamples/seats/claims-late.json`));
  const begun = JSON.stringify({ ...saved, steps: saved.steps.slice(0, -1) });
  const { code, out } = await run(
    ['check', 'seats', '--from', 'begun.json'],
    await specsIn(`${set}/specs`),
    { files: new Map([['begun.json', begun]]) },
  );
  expect(out).toContain('fails after 6 steps, of which 5 come from the trace.');
  expect(code).toBe(1);
});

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
