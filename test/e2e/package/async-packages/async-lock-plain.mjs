// Without Holds: a job that exceeds `maxExecutionTime` releases the lock twice, so two other jobs hold it together.
import { setTimeout as sleep } from 'node:timers/promises';
import AsyncLock from 'async-lock';

const lock = new AsyncLock();
let running = 0;
let mostAtOnce = 0;

async function job() {
  mostAtOnce = Math.max(mostAtOnce, ++running);
  await sleep(200);
  running--;
}

await Promise.allSettled([
  lock.acquire('key', () => sleep(50), { maxExecutionTime: 20 }),
  lock.acquire('key', job),
  lock.acquire('key', job),
]);
console.log(`Jobs without a limit that held the lock together: ${mostAtOnce}`);
