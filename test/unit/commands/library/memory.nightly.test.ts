import { expect, onTestFinished, test, vi } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import { meter } from '../../output/report/next-steps/drafts.ts';

test("the library stops within a container's memory, unless it is given another limit", async () => {
  const container = vi.spyOn(process, 'constrainedMemory').mockReturnValue(2 ** 20);
  onTestFinished(() => container.mockRestore());
  const { verdict, states } = await check(meter, { limits: { states: 1_000_000 } });
  expect(verdict).toBe('INCONCLUSIVE');
  expect(states).toBeLessThan(1_000_000);
  const limits = { states: 20_000, megabytes: 100_000 };
  expect(await check(meter, { limits })).toMatchObject({ states: 20_000 });
});
