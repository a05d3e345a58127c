import { expect, test } from 'vitest';
import { explainVerdict } from '../../../../checker/output/report/explanation/explain-verdict.ts';
import { stateFieldLines } from '../../../../checker/output/report/state-parts-section.ts';
import { savedTraceLines, terminalReport } from '../../../../checker/output/report/terminal.ts';
import { createColours } from '../../../../checker/output/text/colours.ts';
import { sampledSymmetry } from '../../../../checker/search/diagnostics/reductions.ts';
import type { Stop } from '../../../../checker/search/engine/result.ts';
import { combineResults } from '../../../../checker/search/results/combined-result.ts';
import { harmless, holding, stopped, surprising, violated } from './results.ts';

const plain = createColours(false);

/** The report in one line, for tests that do not depend on line breaks. */
const unbroken = (report: string): string => report.replaceAll(/\s+/g, ' ');

test('a spec that holds', () => {
  expect(terminalReport(holding, plain)).toMatchInlineSnapshot(`
    "register

      ✓ reads see the last write
      ✓ ballots never fall
      ✓ 1 witness reached

      parameters  servers = 3; quorum = majority; stale = false
      bounds      maxBallot ≤ 4; inFlight ≤ 5
      faults      up to 1 lost message, 2 crashes, 2 restarts
      network     fifo

      Search: breadth-first (1,234,567 distinct states), without symmetry reduction.
      Not checked: larger sizes (--for 10m).

      HOLDS  register, within these bounds (12.3 s; more with --details)

    "
  `);
});

test('the explanation that --all saves in JSON has no duration', () => {
  expect(explainVerdict(holding)).toEqual([
    'No execution within these bounds violates a property.',
  ]);
});

test('a report has the description of the spec, and the labels of its properties', () => {
  const labels = { 'reads see the last write': 'Regularity' };
  const report = terminalReport({ ...holding, about: 'a register', labels }, plain);
  expect(report).toContain('register: a register\n');
  expect(report).toContain('✓ Regularity: reads see the last write\n');
});

test('a spec that holds without any fault says so, unless one scope has a fault', () => {
  const { result } = holding;
  const parameters = { ...result.parameters, crash: 0, loss: 0, restart: 0 };
  const without = { ...result, parameters };
  const hint = /faults {6}none\n/;
  expect(terminalReport({ ...holding, result: without }, plain)).toMatch(hint);
  const scopes = [without, result];
  expect(terminalReport({ ...holding, result: { ...without, scopes } }, plain)).not.toMatch(
    /faults {6}none/,
  );
});

test('only a detailed pass has the audit and the permutations, but every pass has what limits it', () => {
  const symmetry = { group: 6, unreduced: 7_000_000, isProven: true };
  const result = {
    ...holding.result,
    symmetry,
    audit: { states: 700, isWhole: false },
    hashBits: 91,
  };
  const figures = /audit|permutations|collision|transitions/;
  expect(terminalReport({ ...holding, result }, plain)).not.toMatch(figures);
  expect(terminalReport({ ...holding, result }, plain, { isDetailed: true })).toMatch(
    /6 permutations.*transitions.*audit.*collision/s,
  );
  const limited = { ...result, states: 20_000_000, symmetry: { ...symmetry, isProven: false } };
  expect(terminalReport({ ...holding, result: limited }, plain)).toMatch(
    /chance of a collision.*symmetry tested, not\s+proven/s,
  );
});

test('only an unfinished search has its counts in a short report without a pass', () => {
  expect(terminalReport(stopped('time'), plain)).toContain('1,234,567 distinct states');
  expect(terminalReport(violated, plain)).not.toContain('999');
});

test('what was not checked follows the traces, directly before the verdict', () => {
  const untried = {
    faults: ['tornWrite', 'diskLoss'],
    inDeepScopes: ['tornWrite'],
    byProperty: new Map(),
    command: 'COMMAND',
    failing: { variant: 'wiped', fault: 'diskLoss' },
  };
  const report = terminalReport({ ...holding, untried }, plain, { traces: ['a witness'] });
  expect(report).toContain(`a witness

  Search: breadth-first (1,234,567 distinct states), without symmetry reduction.
  Not checked: larger sizes (--for 10m). Skipped: torn writes (--all).
  Known not to survive lost disks: --variant wiped

  HOLDS`);
});

test('a violation as expected, with its counterexample', () => {
  const trace = 'register, variant stale-reads: 7 steps\n\n   1  client-1  write\n';
  expect(
    terminalReport(violated, plain, { traces: [trace], isDetailed: true }),
  ).toMatchInlineSnapshot(`
    "register

    Properties
      ✗ violated after 7 steps  reads see the last write
      ? undecided               ballots never fall
      ? not reached so far      a write is chosen

    Settings and size
      parameters  servers = 3; quorum = majority; stale = true
      bounds      maxBallot ≤ 4; inFlight ≤ 5
      faults      up to 1 lost message, 2 crashes, 2 restarts
      network     fifo
      explored    999 distinct states, 1,998 transitions, depth 7, 0.01 s

    Transitions taken
      propose              1,200      receive promise         77
      receive accept   3,400,000      loss                12,345

    Transitions pruned by bounds
      maxBallot ≤ 4  98,765      inFlight ≤ 5        0

    Search
      81,220 states/s, 162,439 transitions/s, 21.0 bytes per state
      4,321 calls of model functions

    register, variant stale-reads: 7 steps

       1  client-1  write

      VIOLATED  register, variant stale-reads  as expected

      "reads see the last write" fails after 7 steps (a shortest counterexample).

    "
  `);
});

test('the files that were written, how to replay one, and why one was not', () => {
  const path = 'counterexamples/register/stale-reads';
  const svg = { path: `${path}.svg`, failure: 'ENOSPC: no space left on device, write' };
  const json = { path: `${path}.json` };
  expect(savedTraceLines(path, [json, svg], plain)).toMatchInlineSnapshot(`
    "  not written  counterexamples/register/stale-reads.svg: ENOSPC: no space left on device, write
      explore  npm run explore counterexamples/register/stale-reads.json
      replay   npm run replay counterexamples/register/stale-reads.json

    "
  `);
  expect(savedTraceLines(path, [svg], plain)).not.toContain('replay');
});

test('--keep-going is suggested only if another property is left to check', () => {
  const { result } = surprising;
  const properties = result.properties.filter(({ kind }) => kind !== 'step-invariant');
  const alone = { ...surprising, result: { ...result, properties } };
  expect(terminalReport(surprising, plain)).toContain('--keep-going');
  expect(terminalReport(alone, plain)).not.toContain('--keep-going');
});

test('a violation of something else', () => {
  const report = terminalReport(surprising, plain);
  expect(report).toContain('VIOLATED  register, variant stale-reads  NOT as expected');
  expect(unbroken(report)).toContain(
    'The variant stale-reads must violate "ballots never fall", but only other violations were found.',
  );
});

test('a variant that breaks nothing', () => {
  const report = terminalReport(harmless, plain);
  expect(report).toContain('HOLDS  register, variant stale-reads  NOT as expected');
  expect(unbroken(report)).toContain('but within these bounds it does not.');
});

test.each<[Stop, string]>([
  ['states', 'the limit of 1,234,567 states (--max-states)'],
  ['depth', 'the depth limit of 41 steps (--max-depth)'],
  ['time', 'the time limit of 12 seconds (--max-seconds)'],
  ['memory', 'ran out of memory (limit: 3,072 MB). Raise the limit with --memory'],
  ['interrupted', 'The search was interrupted.'],
  ['random walks never end', 'Random walks (seed 1) only sample the state space'],
])(
  'stopped by %s: the report has the reason, and does not say that a property holds',
  (stop, said) => {
    const report = terminalReport(stopped(stop), plain);
    expect(unbroken(report)).toContain(said);
    expect(report).toContain('INCONCLUSIVE');
    expect(report).not.toMatch(/hold/i);
  },
);

test('a report fits into 100 columns, also with long names and reasons', () => {
  const long =
    'a property with a name that goes on and on and on about what it means for a system '.repeat(2);
  const { result } = violated;
  const answer = {
    ...violated,
    violates: long,
    result: {
      ...result,
      properties: result.properties.map((one) => ({ ...one, name: long, reason: long })),
      actions: Array.from({ length: 30 }, (_, at) => ({
        name: `receive message ${at}`,
        taken: at % 3,
      })),
      parameters: Object.fromEntries(Array.from({ length: 30 }, (_, at) => [`parameter${at}`, at])),
    },
  };
  const text = `   1  server-1  receives ${'append {term 1, index 2}, '.repeat(8)}\n`;
  const report = terminalReport(answer, plain, { traces: [text], isDetailed: true });
  const widths = report.split('\n').map((line) => line.length);
  expect(Math.max(...widths)).toBeLessThanOrEqual(100);
});

test('without colours the text is the same', () => {
  const escapes = new RegExp(`${String.fromCharCode(27)}\\[\\d+m`, 'g');
  const coloured = terminalReport(violated, createColours(true));
  expect(coloured).toMatch(escapes);
  expect(coloured.replaceAll(escapes, '')).toBe(terminalReport(violated, plain));
});

test('a state-machine model has no network to report, and faults only if it is async code', () => {
  const report = terminalReport({ ...holding, kind: 'system' }, plain);
  expect(report).not.toMatch(/^ {2}(faults|network)/m);
  expect(terminalReport({ ...holding, kind: 'system', hasFaults: true }, plain)).toContain(
    '  faults      up to 1 lost message, 2 crashes, 2 restarts\n',
  );
});

test('if a declared symmetry is not used, the details say why', () => {
  const { result, ...rest } = holding;
  const report = terminalReport(
    { ...rest, result: { ...result, whyUnreduced: 'timers are named after processes' } },
    plain,
    { isDetailed: true },
  );
  expect(report).toContain(
    'breadth-first, declared symmetry not used: timers are named after processes\n',
  );
});

test('with several scopes, the details say in how many the symmetry was not used', () => {
  const unreduced = { ...holding.result, scope: 'a', whyUnreduced: 'it is wrong' };
  const symmetry = { group: 2, unreduced: 9, isProven: true };
  const result = combineResults([{ ...holding.result, scope: 'b', symmetry }, unreduced]);
  expect(result.whyUnreduced).toBe('it is wrong');
  expect(terminalReport({ ...holding, result }, plain, { isDetailed: true })).toMatch(
    /symmetry reduced .*,\s+declared symmetry not used in 1 scope: it is wrong\n/,
  );
});

test('with symmetry the details have the number of states without reduction', () => {
  const { result, ...rest } = holding;
  const reportOf = (isProven: boolean) => {
    const symmetry = { group: 6, unreduced: 7_000_000, isProven };
    return terminalReport({ ...rest, result: { ...result, symmetry } }, plain, {
      isDetailed: true,
    });
  };
  expect(reportOf(true)).toContain('symmetry reduced (6 permutations)');
  expect(reportOf(true)).toContain(
    '1,234,567 states after symmetry reduction, 7,000,000 without it,',
  );
  expect(reportOf(false)).toContain('symmetry tested, not proven (6 permutations)');
});

test('an unfinished search lists the parts with the most values, and marks only repeated growth', () => {
  const parts = [
    { name: 'server.log', values: 3, most: [1, 2], rises: 2 },
    { name: 'server.term', values: 5, most: [3, 4], rises: 4 },
  ] as const;
  expect(stateFieldLines({ ...stopped('time').result, parts })).toEqual([
    '  server.term  5 values  maximum rose repeatedly, to 4 or more',
    '  server.log   3 values',
  ]);
});

test('the report says what a search has restored from its folder', () => {
  const reportOf = (more: object) =>
    unbroken(
      terminalReport({ ...holding, result: { ...holding.result, ...more } }, plain).slice(-400),
    );
  expect(reportOf({ restored: { states: 2_000, seconds: 7 } })).toContain(
    '2,000 states restored from the folder in 7.00 s (not counted towards the time limit)',
  );
  expect(reportOf({ isOutdated: true })).toContain(
    'Started from scratch: the --disk folder was written by another version of Holds.',
  );
});

test('symmetry is proven only if it is proven in every scope', () => {
  const { result, ...rest } = holding;
  const scopes = [
    { ...result, symmetry: { group: 6, unreduced: 7_000_000, isProven: true } },
    { ...result, symmetry: { group: 24, unreduced: 9_000_000, isProven: false, sampled: ['a'] } },
  ];
  const report = terminalReport({ ...rest, result: combineResults(scopes) }, plain);
  expect(unbroken(report)).toContain('symmetry tested, not proven');
  expect(sampledSymmetry(scopes)).toMatchObject([{ code: 'sampled-symmetry' }]);
});

test('in one scope, unused code is only counted, and a property with a likely mistake gets no tick', () => {
  const note = { severity: 'note', subject: '', why: '', remedy: '', message: '' } as const;
  const diagnostics = [
    { ...note, code: 'unreached-branch', seen: 'It never ran.' },
    {
      ...note,
      code: 'unknown-field',
      seen: '',
      message: 'It reads balot.',
      property: 'ballots never fall',
    },
  ] as const;
  const report = terminalReport({ ...holding, result: { ...holding.result, diagnostics } }, plain);
  expect(report).toContain('! ballots never fall (holds, but see below)');
  expect(report).toContain('    It reads balot.\n  This check leaves 1 part of the model');
  expect(report).not.toContain('never ran');
});

test('a pass gives up three empty lines at most, and only if it then fits', () => {
  const heightWith = (length: number) =>
    terminalReport(holding, plain, { traces: [Array(length).fill('step').join('\n')] }).split('\n')
      .length;
  expect([11, 12, 13, 15, 16].map(heightWith)).toEqual([29, 30, 30, 30, 34]);
});
