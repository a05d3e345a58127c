import { expect, test } from 'vitest';
import { Allocator } from '../../../../checker/commands/processes/allocator.ts';

test('each core is granted once, and the main one in the order of the requests', async () => {
  const allocator = new Allocator(2, 8000);
  const [main, spare] = [allocator.tryMain()!, allocator.trySpare()!];
  expect([allocator.tryMain(), allocator.trySpare()]).toEqual([undefined, undefined]);
  spare.release();
  expect(allocator.trySpare()).toBeDefined();
  const order: number[] = [];
  const waiting = [1, 2].map(async (number) => {
    const grant = await allocator.main();
    order.push(number);
    grant.release();
  });
  main.release();
  expect(allocator.tryMain()).toBeUndefined();
  await Promise.all(waiting);
  expect(order).toEqual([1, 2]);
});

test('if memory runs out, only as many of the newest searches as needed lose their cores, and never the main one', () => {
  const allocator = new Allocator(4, 8000);
  const grants = [allocator.trySpare()!, allocator.trySpare()!, allocator.tryMain()!];
  const revoked = () => grants.map((grant) => grant.revoked.aborted);
  for (const grant of grants) grant.report(2500);
  expect(revoked()).toEqual([false, false, false]);
  expect(allocator.trySpare()).toBeUndefined();
  grants[0]!.report(4000);
  expect(revoked()).toEqual([false, true, false]);
  grants[2]!.report(9000);
  expect(revoked()).toEqual([true, true, false]);
});

test.each([
  [0, false],
  [3000, true],
])(
  'if the idle main core retains %i MB, a lone search that fills the memory is revoked: %s',
  (retained, isRevoked) => {
    const allocator = new Allocator(16, 8000);
    allocator.tryMain()!.release(retained);
    const grant = allocator.trySpare()!;
    grant.report(8100);
    expect(grant.revoked.aborted).toBe(isRevoked);
  },
);
