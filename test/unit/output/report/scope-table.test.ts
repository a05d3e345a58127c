import { expect, test } from 'vitest';
import { each, integer, invariant, spec, vocabulary } from '../../../../checker/index.ts';
import type { ParameterValues } from '../../../../checker/language/model/parameters.ts';
import { terminalReport } from '../../../../checker/output/report/terminal.ts';
import { createColours } from '../../../../checker/output/text/colours.ts';
import type { CheckResult } from '../../../../checker/search/engine/result.ts';
import { combineResults } from '../../../../checker/search/results/combined-result.ts';
import { run } from '../../commands/cli/fake-io.ts';
import { holding } from './results.ts';

const plain = createColours(false);

function scope(name: string, set: ParameterValues): CheckResult {
  const parameters: ParameterValues = { ...holding.result.parameters, ...set };
  const limits = holding.result.limits.map((bound) => ({
    ...bound,
    limit: Number(parameters[bound.name]),
  }));
  return { ...holding.result, scope: name, parameters, limits };
}

const reportOf = (scopes: readonly CheckResult[], isDetailed = false): string =>
  terminalReport({ ...holding, result: combineResults(scopes) }, plain, { isDetailed });

const settingsOf = (...scopes: readonly CheckResult[]) =>
  `\n${reportOf(scopes).split(/\n+ {2}Search|reached\n\n/)[1]}`;

test('each scope has a row with the settings in which the scopes differ', () => {
  expect(
    settingsOf(scope('many servers', { servers: 10 }), scope('many ballots', { maxBallot: 6 })),
  ).toMatchInlineSnapshot(`
    "
      scope (one search each)  servers  maxBallot  max. faults
      many servers             10       4          1 loss, 2 crashes
      many ballots             3        6          1 loss, 2 crashes

      Unless noted: quorum = majority, stale = false, fifo network, inFlight ≤ 5."
  `);
});

test('faults and the settings that get no column end the row', () => {
  const covering = scope('any', { network: 'any', crash: 'unlimited', restart: 'unlimited' });
  expect(
    settingsOf(
      scope('a name that is too long for the table', { servers: 1, maxBallot: 2, inFlight: 1 }),
      scope('quiet', { servers: 2, maxBallot: 3, inFlight: 2, loss: 0, crash: 0, restart: 0 }),
      scope('stale', { stale: true, quorum: 'all' }),
      { ...covering, kind: 'covering', limits: covering.limits.slice(0, 1) },
    ),
  ).toMatchInlineSnapshot(`
    "
      scope (one search each)                servers  inFlight  max. faults; settings
      any                                    3        any       unlimited
      stale                                  3        5         1 loss, 2 crashes; quorum = all; stale
      a name that is too long for the table  1        1         1 loss, 2 crashes; maxBallot ≤ 2
      quiet                                  2        2         none; maxBallot ≤ 3

      Unless noted: quorum = majority, fifo network, maxBallot ≤ 4. "Unlimited": message loss,
      duplication, partitions, pauses and crashes."
  `);
});

test('the scopes with any network come first, then those with more faults, then the larger ones', () => {
  const calm = { loss: 0, crash: 0, restart: 0 };
  const table = settingsOf(
    scope('small', calm),
    scope('switched', { ...calm, stale: true }),
    scope('large', { ...calm, servers: 5 }),
    scope('faulty', {}),
    scope('endless', { ...calm, loss: 'unlimited' }),
    scope('any', { ...calm, network: 'any' }),
  );
  expect(table.match(/(?<=^ {2})\w+(?= {2})/gm)).toEqual([
    'any',
    'endless',
    'faulty',
    'large',
    'switched',
    'small',
  ]);
});

test('the network has a column if the scopes have different ordinary networks', () => {
  const table = settingsOf(
    scope('a', {}),
    scope('b', { network: 'unordered' }),
    scope('c', { network: 'any' }),
  );
  expect(table.match(/(?<=^ {2}\w +)\w+/gm)).toEqual(['any', 'fifo', 'unordered']);
});

test('a long pass counts its last properties, so that it fits in 30 lines', () => {
  const properties = Array.from({ length: 20 }, (_, at) => ({
    name: `property ${at + 1}`,
    kind: 'invariant' as const,
    status: 'holds' as const,
    ...(at === 18 && { untested: 'it reads nothing' }),
  }));
  const scopes = Array.from({ length: 6 }, (_, servers) => ({
    ...scope(`scope ${servers}`, { servers }),
    properties,
  }));
  const report = reportOf(scopes);
  expect(report.split('\n')).toHaveLength(30);
  expect(report.match(/^ {2}[✓!] .*/gm)?.slice(-3)).toMatchInlineSnapshot(`
    [
      "  ✓ property 11",
      "  ! property 19 (holds vacuously)",
      "  ✓ 8 more properties",
    ]
  `);
  expect(reportOf(scopes, true)).toContain('property 20');
});

const { role, step, protocol } = vocabulary<{ kind: 'none' }, 'node'>();

const counters = protocol({
  name: 'counters',
  parameters: { nodes: integer(3, { from: 1, to: 3 }) },
  roles: ({ nodes }) => ({
    node: {
      count: nodes,
      symmetric: true,
      role: role({ initial: () => 0, actions: { count: (n) => n < 4 && step(n + 1) } }),
    },
  }),
});

test.each([
  { one: { nodes: 1 }, three: { nodes: 3 } },
  { three: { nodes: 3 }, one: { nodes: 1 } },
])('symmetry is reported whichever scope has it: %j', async (scopes) => {
  const countersSpec = spec(counters, {
    about: 'independent counters',
    properties: [
      invariant(
        'at most four',
        each('node', (n) => n <= 4),
      ),
    ],
    scopes,
  });
  const { out } = await run(['check', 'counters', '--details'], [countersSpec]);
  expect(out).toContain('symmetry reduced (up to 6 permutations)');
  // One counter has 5 values. Three have 125, which form 35 multisets.
  expect(out).toContain('40 states after symmetry reduction, 130 without it');
});

test('only the details say that crashes allow restarts', () => {
  const scopes = [1, 2].map((crash) => scope(`${crash} crashes`, { crash, restart: crash }));
  expect(reportOf(scopes, true)).toMatch(/Crashes\s+allow\s+restarts/);
  expect(reportOf(scopes)).not.toContain('Crashes');
});
