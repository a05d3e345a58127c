// Without Holds: abort() misses a fetch that was queued while the previous batch was running.
import { setTimeout as sleep } from 'node:timers/promises';
import { create, keyResolver, windowScheduler } from '@yornaath/batshit';

const batcher = create({
  /** @param {number[]} ids */
  fetcher: (ids) => sleep(20).then(() => ids.map((id) => ({ id }))),
  resolver: keyResolver('id'),
  scheduler: windowScheduler(50),
});

const first = batcher.fetch(1);
await sleep(50);
const second = batcher.fetch(2).then(
  () => 'returns its item',
  () => 'is rejected',
);
await first;
batcher.abort();
console.log(
  `After the abort, the second fetch ${await Promise.race([second, sleep(400, 'hangs')])}.`,
);
