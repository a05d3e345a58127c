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
