import { expect, test } from 'vitest';
import { started } from '../commands/cli/started.ts';
import { projectOf } from './application.ts';

test('decorator metadata without a compiler is rejected with the location of the setting', {
  timeout: 120_000,
}, async () => {
  const project = projectOf({ 'alarm.ts': "import '../service/alarm.ts';" });
  const { code, err } = await started([], 'check', {}, project);
  expect(code).toBe(2);
  expect(err).toMatch(/emitDecoratorMetadata in \S+service.tsconfig\.json:3 .* Install/);
});
