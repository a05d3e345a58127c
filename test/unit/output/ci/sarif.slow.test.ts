import { readFileSync } from 'node:fs';
import Ajv from 'ajv';
import { expect, test } from 'vitest';
import { toSarif } from '../../../../checker/output/ci/sarif.ts';
import { suites } from './suites.ts';

const SCHEMA = 'node_modules/@microsoft/jest-sarif/lib/schemas/sarif-2.1.0-rtm.5.json';

const isValid = new Ajv({ schemaId: 'auto', meta: false, validateSchema: false }).compile(
  JSON.parse(readFileSync(SCHEMA, 'utf8')),
);

test('every committed counterexample is valid by the official schema', () => {
  isValid(JSON.parse(toSarif(suites)));
  expect(isValid.errors).toBe(null);
  isValid({ version: '2.1.0', runs: [{ results: [] }] });
  expect(isValid.errors?.[0]?.message).toBe("should have required property 'tool'");
});

test('the id of a rule has at most 255 characters, and still tells properties apart', () => {
  const names = ['a', 'b', 'short'].map((end) => (end === 'short' ? end : '🔒'.repeat(200) + end));
  const cases = names.map(
    (name) => ({ name, state: 'failed', message: '', location: undefined }) as const,
  );
  const suite = { verdict: 'VIOLATED', seconds: 0, states: 1, locator: undefined, cases };
  const { tool, results } = JSON.parse(
    toSarif([
      { ...suite, name: 'lock' },
      { ...suite, name: 'locks' },
    ]),
  ).runs[0];
  const ids: string[] = tool.driver.rules.map(({ id }: { id: string }) => id);
  expect(new Set(ids).size).toBe(6);
  expect(ids.filter((id) => id.length > 255 || /\p{Surrogate}/u.test(id))).toEqual([]);
  expect(ids).toContain('lock: short');
  expect(results.map(({ ruleId }: { ruleId: string }) => ruleId)).toEqual(ids);
  expect(tool.driver.rules[0].fullDescription.text).toContain(names[0]);
});
