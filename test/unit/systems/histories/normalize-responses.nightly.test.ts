import { expect, test } from 'vitest';
import { register } from '../../../../checker/index.ts';
import { checked, READ, write } from './checked-responses.ts';

test('a value of 30 MB is compared', { timeout: 120_000 }, async () => {
  const large = 'x"\n'.repeat(1e7);
  const { text } = await checked(register(''), [write(large), 0], [READ, `${large}y`]);
  expect(text).toContain('ann  read: "x');
  expect(text.length).toBeLessThan(300);
});
