import { runInNewContext } from 'node:vm';
import { List, Map } from 'immutable';
import { expect, test } from 'vitest';
import { checkHistory } from '../../../../checker/commands/library/check.ts';
import { register } from '../../../../checker/index.ts';
import { ModelError } from '../../../../checker/language/errors.ts';
import { canonicalKey } from '../../../../checker/language/values/canonical-key.ts';
import { toStateValue } from '../../../../checker/language/values/state-value.ts';
import { recorder } from '../../../../checker/systems/histories/recorder.ts';

/** As Node.js makes the answer of `response.json()` for a test in Jest, which has globals of its own. */
const made = (): unknown => runInNewContext('({ rows: [{ n: 1 }, [2]], none: null })');
const OWN = { rows: [{ n: 1 }, [2]], none: null };

test('literals of another context are the same data, and become literals of this one', () => {
  expect(canonicalKey(made())).toBe(canonicalKey(OWN));
  expect(canonicalKey(List([made()]))).toBe(canonicalKey(List([OWN])));
  const value = toStateValue(Map({ made: made() })).get('made');
  // toStrictEqual compares prototypes, too.
  expect(value).toStrictEqual(OWN);
});

test('they are responses of a real system', async () => {
  const object = register<unknown>(null);
  const calls = recorder(object);
  await calls.call('ann', { kind: 'write', value: OWN }, () => undefined);
  await calls.call('ann', { kind: 'read' }, made);
  expect(checkHistory(calls.history, object).outcome).toBe('holds');
  await calls.call('ann', { kind: 'read' }, () => runInNewContext('[{ n: 2 }]'));
  expect(checkHistory(calls.history, object).outcome).toBe('violated');
});

test('other objects of another context are rejected, as those of this one', () => {
  const others = ['new Map()', 'new (class Row {})()', 'new (class Rows extends Array {})()'];
  for (const text of others) expect(() => canonicalKey(runInNewContext(text))).toThrow(ModelError);
});
