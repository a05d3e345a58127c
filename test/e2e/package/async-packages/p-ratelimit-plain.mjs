// Without Holds: a call that exceeds maxDelay takes a slot later, and never returns it.
import { setTimeout as sleep } from 'node:timers/promises';
import { pRateLimit } from 'p-ratelimit';

const limit = pRateLimit({ concurrency: 1, maxDelay: 200 });
const call = () => limit(() => sleep(300, 'admitted')).catch(() => 'rejected');

await Promise.all([call(), call()]);
await sleep(500);
console.log(`A call to the idle limiter is ${await call()}.`);
// The limiter polls for the lost slot forever.
process.exit();
