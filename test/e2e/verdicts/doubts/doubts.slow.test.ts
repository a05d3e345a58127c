// Models that are broken, or test nothing, although their search finds no violation. None may pass.

import { describe, expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import { checkCommand, run } from '../../../unit/commands/cli/fake-io.ts';
import { expectVerdict, withPrintedAccept } from '../expect-verdict.ts';
import { blockedScope } from './blocked-scope.ts';
import { discardedResult } from './discarded-result.ts';
import { formulaWithoutAlways } from './formula-without-always.ts';
import { goalTrueAtTheStart } from './goal-true-at-the-start.ts';
import { hiddenStateInTheLibrary } from './hidden-state-in-the-library.ts';
import { latencyLimited } from './latency-limited.ts';
import { nothingIsSent } from './nothing-is-sent.ts';
import { onePerCannotFail } from './one-per-cannot-fail.ts';
import { randomInTheLibrary } from './random-in-the-library.ts';
import { randomSavedAtLoad } from './random-saved-at-load.ts';
import { unknownField } from './unknown-field.ts';
import { unsentMessage } from './unsent-message.ts';
import { vacuousProperty } from './vacuous-property.ts';
import { variantNotCaught } from './variant-not-caught.ts';
import { witnessUnreachedWithSet } from './witness-unreached-with-set.ts';

test.each([
  ['blocked-scope', blockedScope],
  ['discarded-result', discardedResult],
  ['no-properties', { ...vacuousProperty, properties: [] }],
  ['vacuous-property', formulaWithoutAlways],
  ['action-never-taken', nothingIsSent],
  ['one-per-cannot-fail', onePerCannotFail],
  ['unknown-field', unknownField],
  ['unsent-message', unsentMessage],
  ['vacuous-property', vacuousProperty],
  ['variant-not-caught', variantNotCaught],
])('%s gives UNTESTED until the printed line accepts it (%#)', async (code, subject) => {
  const text = await expectVerdict(subject, 'UNTESTED');
  expect(text).toContain(`does not count because of ${code}.`);
  await expectVerdict(withPrintedAccept(subject, text), 'HOLDS');
});

test('the line to accept a warning can be pasted, whatever its length and its quotes', async () => {
  const name = `it's "served" \\ ${'eventually '.repeat(9)}`;
  const subject = {
    ...vacuousProperty,
    properties: vacuousProperty.properties.map((one) => ({ ...one, name })),
  };
  const { out } = await checkCommand(subject);
  const line = out.split('\n').find((one) => one.trim().startsWith('accept: '));
  await expectVerdict(withPrintedAccept(subject, line ?? ''), 'HOLDS');
});

test('an entry of accept for another subject excuses nothing', async () => {
  await expectVerdict(
    { ...vacuousProperty, accept: { 'vacuous-property: another': 'intended' } },
    'UNTESTED',
  );
});

test('a check whose only scope is blocked is UNTESTED, although the spec accepts blocked scopes', async () => {
  const subject = { ...blockedScope, scopes: {}, accept: { 'blocked-scope': 'intended' } };
  expect(await expectVerdict(subject, 'UNTESTED', { set: { nodes: 4 } })).toContain(
    'blocked-check',
  );
});

test('a warning also makes the check of one scope UNTESTED', async () => {
  const subject = { ...discardedResult, scopes: { one: {}, other: {} } };
  await expectVerdict(subject, 'UNTESTED', { scope: 'one' });
});

test('a variable outside the state is UNTESTED in the library, also once an earlier check has set it', async () => {
  for (const _ of ['first', 'second']) {
    const { verdict, diagnostics } = await check(hiddenStateInTheLibrary);
    expect(verdict).toBe('UNTESTED');
    expect(diagnostics[0]).toMatchObject({ code: 'hidden-state', voidsPass: true });
  }
});

test.each([randomInTheLibrary, randomSavedAtLoad])(
  'the library rejects the random numbers of $name',
  async (subject) => {
    await expect(check(subject)).rejects.toThrow('uses crypto.randomInt');
  },
);

test('a formula that the initial states decide gets advice on always and leadsTo', async () => {
  expect((await checkCommand(formulaWithoutAlways)).text).toContain('in always, or use leadsTo');
});

test('a goal that is true at the start is named, even if the search does not finish', async () => {
  const advice = /already true in every initial state.*use leadsTo, or eventuallyAlways/;
  const unfinished = await checkCommand(goalTrueAtTheStart, '--max-states', '200');
  expect(unfinished.code).toBe(3);
  expect(unfinished.text).toMatch(advice);
  const set = { equalMessages: 'merged' };
  expect(await expectVerdict(goalTrueAtTheStart, 'UNTESTED', { set })).toMatch(advice);
});

describe('a witness that the settings put out of reach', () => {
  const set = { nodes: 2 };

  test('is UNTESTED, with the remedy', async () => {
    const text = await expectVerdict(witnessUnreachedWithSet, 'UNTESTED', { set });
    expect(text).toContain('make the witness depend on them: properties: ({ nodes }) =>');
    expect((await check(witnessUnreachedWithSet, { set })).unreached).toEqual(['a quorum']);
  });

  test('is excused only by another scope', async () => {
    const only = { ...witnessUnreachedWithSet, scopes: { small: set } };
    await expectVerdict(only, 'UNTESTED', { scope: 'small' });
    await expectVerdict({ ...only, scopes: { large: {} } }, 'UNTESTED', { set });
    await expectVerdict({ ...only, scopes: { small: set, large: {} } }, 'HOLDS', {
      scope: 'small',
    });
  });

  test('is excused in a sweep only by another row', async () => {
    expect((await checkCommand(witnessUnreachedWithSet, '--sweep', 'nodes=2,3')).code).toBe(0);
    expect((await checkCommand(witnessUnreachedWithSet, '--sweep', 'nodes=1,2')).code).toBe(1);
  });
});

test('no row of a sweep excuses the missing executions of another', async () => {
  const subject = {
    ...blockedScope,
    scopes: {},
    accept: { 'blocked-check': 'one row is blocked' },
  };
  const { code, out } = await checkCommand(subject, '--sweep', 'nodes=2,4');
  expect(out).toMatch(/holds.*\n.*untested/);
  expect(code).toBe(1);
});

describe('every output agrees with UNTESTED', () => {
  const outputOf = async (format: string, ...options: readonly string[]) => {
    const { code, files } = await run(
      ['check', ...options, '--output', `${format}=out`],
      [discardedResult, witnessUnreachedWithSet],
    );
    expect(code).toBe(1);
    return files.get('out') ?? '';
  };

  test('JSON', async () => {
    expect(JSON.parse(await outputOf('json', 'discarded'))).toMatchObject({
      verdict: 'UNTESTED',
      diagnostics: expect.arrayContaining([
        expect.objectContaining({ code: 'discarded-result', voidsPass: true }),
      ]),
    });
  });

  test.each([[['discarded']], [['discarded', '--all']], [['quorum', '--set', 'nodes=2']]])(
    'JUnit and SARIF with %j',
    async (options) => {
      expect(await outputOf('junit', ...options)).toMatch(/<failure /);
      const { results } = JSON.parse(await outputOf('sarif', ...options)).runs[0];
      expect(results).toContainEqual(expect.objectContaining({ level: 'error' }));
    },
  );
});

test('a doubt does not fail the JUnit report of an unfinished search', async () => {
  const { code, files } = await checkCommand(
    goalTrueAtTheStart,
    '--max-states',
    '200',
    '--output',
    'junit=out',
  );
  expect(code).toBe(3);
  expect(files.get('out')).not.toContain('<failure');
});

test('--for searches on after UNTESTED', async () => {
  const { code, text } = await checkCommand(latencyLimited, '--for', '60s');
  expect(text).toContain('VIOLATED');
  expect(code).toBe(1);
});
