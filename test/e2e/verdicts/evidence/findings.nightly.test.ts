import { expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import { reachable } from '../../../../checker/index.ts';
import { jsonOf, textOf } from './report.ts';
import { storeSpec } from './store.ts';

test('--sweep prints each warning once, with the combinations that have it', async () => {
  const text = await textOf(storeSpec, '--sweep', 'tornWrite=0..2');
  expect(text).toMatch(/0 holds \d+ 1 untested \d+ with 1 warning/);
  expect(text).toMatch(
    /Warning with tornWrite=1; tornWrite=2: \S+ \[action-never-taken: tornWrite]/,
  );
});

test('the JSON of --sweep has the diagnostics that --set gives', async () => {
  const { combinations } = await jsonOf(storeSpec, '--sweep', 'tornWrite=0,1');
  const { diagnostics } = await jsonOf(storeSpec, '--set', 'tornWrite=1');
  expect(combinations[1].diagnostics).toEqual(diagnostics);
});

test('the verdict is the printed word in every JSON and in the library', async () => {
  const untested = { ...storeSpec, properties: [reachable('never', () => false)] };
  const expected = { verdict: 'UNTESTED', outcome: 'holds' };
  expect(await textOf(untested)).toContain('UNTESTED store');
  expect(await check(untested)).toMatchObject(expected);
  expect(await jsonOf(untested)).toMatchObject(expected);
  expect(await jsonOf(untested, '--all')).toMatchObject({ checks: [expected] });
  expect(await jsonOf(untested, '--sweep', 'mirrors=1')).toMatchObject({
    combinations: [expected],
  });
});

test('an entry of accept that matches nothing gets a note, unless the check is partial', async () => {
  const stale = { ...storeSpec, accept: { 'action-never-taken: tornWrite': 'there is no crash' } };
  const note = 'The entry "action-never-taken: tornWrite" in accept matches no warning';
  expect(await textOf(stale)).toContain(note);
  expect(await jsonOf(stale, '--strict')).toMatchObject({ code: 0 });
  expect(await textOf(stale, '--property', 'kept')).not.toContain(note);
  expect(await textOf({ ...stale, scopes: { torn: { tornWrite: 1 } } })).not.toContain(note);
});
