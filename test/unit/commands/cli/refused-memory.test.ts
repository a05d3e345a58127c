import { expect, onTestFinished, test, vi } from 'vitest';
import { meter } from '../../output/report/next-steps/drafts.ts';
import { checkCommand } from './fake-io.ts';

test('a search that the system refuses memory does not blame --memory', async () => {
  const { prototype } = Reflect.get(globalThis, 'WebAssembly').Memory;
  const { grow } = prototype;
  const refusal = vi.spyOn(prototype, 'grow').mockImplementation(function (
    this: { buffer: ArrayBuffer },
    pages,
  ) {
    if (this.buffer.byteLength > 2 * 2 ** 20)
      throw new RangeError('Unable to grow instance memory');
    return grow.call(this, pages);
  });
  onTestFinished(() => refusal.mockRestore());
  const { code, text } = await checkCommand(meter, '--strategy', 'bfs', '--max-states', '1000000');
  expect(code).toBe(3);
  expect(text).toContain(
    'ran out of memory before it reached its limit, so --memory will not help',
  );
  expect(text).not.toContain('Raise the limit with --memory');
});
