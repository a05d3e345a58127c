import { expect, test } from 'vitest';
import { Semaphore } from '../../../checker/commands/queue/semaphore.ts';

test('a request for all shares waits for earlier ones, and later requests wait for it', async () => {
  const shares = new Semaphore(2);
  const events: string[] = [];
  const run = (name: string, wanted: number) =>
    shares.withPermits(wanted, async () => {
      events.push(`${name} begins`);
      await new Promise((resolve) => setImmediate(resolve));
      events.push(`${name} ends`);
    });
  await Promise.all([run('a', 1), run('b', 1), run('all', 2), run('c', 1)]);
  expect(events).toEqual([
    ...['a begins', 'b begins', 'a ends', 'b ends'],
    ...['all begins', 'all ends', 'c begins', 'c ends'],
  ]);
});
