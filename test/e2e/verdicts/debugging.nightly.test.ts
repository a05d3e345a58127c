import { Set } from 'immutable';
import { expect, test } from 'vitest';
import { checkSpec } from '../../../checker/commands/check-spec.ts';
import { check } from '../../../checker/commands/library/check.ts';
import {
  anyStep,
  behaviour,
  eventually,
  forEach,
  integer,
  invariant,
  type Spec,
  spec,
  system,
  weak,
} from '../../../checker/index.ts';
import { NO_EXCEPTION } from '../../../checker/language/model/built-in-properties.ts';
import { configure, configureScopes } from '../../../checker/language/spec/configuration.ts';
import { traceFromJson, traceToJson } from '../../../checker/output/render/trace-json.ts';
import { terminalReport } from '../../../checker/output/report/terminal.ts';
import { createColours } from '../../../checker/output/text/colours.ts';
import type { SearchOptions } from '../../../checker/search/engine/result.ts';
import { replayTrace } from '../../../checker/search/trace/replay.ts';
import { searching } from '../../oracles/reference/agreement.ts';

/** The result of a check, and its report without line breaks. */
async function checked(checkedSpec: Spec, options: Partial<SearchOptions> = {}) {
  const found = await checkSpec(configureScopes(checkedSpec), searching('bfs', options));
  const report = terminalReport(found, createColours(false));
  return { ...found.result, report: report.replaceAll(/\s+/g, ' ') };
}

function loadOf(floor: number): number {
  if (floor === 3) throw new RangeError('there is no floor 3');
  return 1;
}

const lift = system({
  name: 'lift',
  parameters: { top: integer(5, { from: 1, to: 5 }) },
  define: ({ top }) =>
    behaviour(
      { floor: 0 },
      { rise: ({ floor }) => floor < top && { floor: floor + loadOf(floor) } },
    ),
});

const FILE = 'test/e2e/verdicts/debugging.nightly.test.ts';

test('an exception has its frames in the result, the text and a replay, but not in the trace file', async () => {
  const liftSpec = spec(lift, { about: 'rises', properties: [] });
  const { properties, counterexample } = await check(liftSpec);
  const stack = properties[0]?.stack;
  expect(stack?.slice(0, 2)).toMatchObject([
    { name: 'loadOf', file: FILE },
    { name: 'rise', file: FILE },
  ]);
  expect(counterexample?.text).toContain(`at loadOf (${FILE}:${stack?.[0]?.line})`);
  const file = traceToJson(counterexample!.trace);
  expect(file).not.toContain(FILE);
  expect(replayTrace(traceFromJson(file), configure(liftSpec))).toMatchObject({
    trace: { property: { stack: expect.arrayContaining([stack?.[0]]) } },
  });
});

test.each(['fast', 'reference'] as const)(
  'the %s engine keeps a violation when the model throws later',
  async (engine) => {
    const liftSpec = spec(lift, {
      about: 'rises',
      properties: [
        invariant('it skips floor 1', ({ floor }) => floor !== 1),
        invariant('it stays above ground', ({ floor }) => floor >= 0),
      ],
    });
    const { properties, report } = await checked(liftSpec, { engine, keepGoing: true });
    expect(properties.map(({ status, path }) => [status, path?.steps.length])).toEqual([
      ['violated', 1],
      ['undecided', undefined],
      ['violated', 3],
    ]);
    expect(report).toContain(`It was thrown at loadOf (${FILE}:`);
    expect(report).not.toContain('--keep-going');
  },
);

test('an exception in a later scope survives the combination of scopes', async () => {
  const scopes = { low: { top: 2 }, high: { top: 5 } };
  const { properties } = await checked(spec(lift, { about: 'rises', properties: [], scopes }), {
    keepGoing: true,
  });
  expect(properties).toMatchObject([{ name: NO_EXCEPTION, status: 'violated', scope: 'high' }]);
});

const kettle = system({
  name: 'kettle',
  define: () =>
    behaviour(
      { degrees: 20 },
      { heat: ({ degrees }) => degrees < 80 && { degrees: degrees + 30 } },
    ),
});

test.each([
  [[], 80, true],
  [[], 100, false],
  [[weak(anyStep)], 100, false],
  [[weak('heat')], 100, false],
])(
  'fairness is advised only if further steps can reach the goal (%#)',
  async (fairness, goal, isAdvised) => {
    const kettleSpec = spec(kettle, {
      about: 'heats',
      properties: [eventually('it gets hot', ({ degrees }) => degrees >= goal, { fairness })],
    });
    const { outcome, report } = await checked(kettleSpec);
    expect(outcome).toBe('violated');
    expect(report.includes('#missing-fairness')).toBe(isAdvised);
  },
);

test('an unfinished search gives true counts or says that it sampled, and shows its frontier', async () => {
  const lamps = Array.from({ length: 12 }, (_, lamp) => lamp);
  const hall = system({
    name: 'hall',
    define: () =>
      behaviour(
        { lit: Set<number>() },
        { light: forEach(lamps, ({ lit }, lamp) => !lit.has(lamp) && { lit: lit.add(lamp) }) },
      ),
  });
  const hallSpec = spec(hall, { about: 'lights lamps', properties: [] });
  const { parts, report } = await checked(hallSpec, { engine: 'auto', limits: { states: 4000 } });
  expect(parts).toMatchObject([
    { name: 'lit', values: 4000 },
    // The first 63 states, and every fourth of the others.
    { name: 'lit[]', sample: 63 + 984 },
  ]);
  // The sets of k lamps are at depth k.
  expect(report).toContain('495 → 792 → 924 → 792 → 495 at depths 4–8');
  expect(report).toContain('at least 12 values');
  expect(report).not.toMatch(/finite/);
});
