// Without Holds: with updateAgeOnGet, a miss creates a key, whose expiry disposes of a value that never existed.
import { setTimeout as sleep } from 'node:timers/promises';
import { TTLCache } from '@isaacs/ttlcache';

const cache = new TTLCache({
  ttl: 100,
  updateAgeOnGet: true,
  dispose: (value, key) => console.log(`Disposing of ${value} under "${key}".`),
});
cache.get('never set');
await sleep(400);
