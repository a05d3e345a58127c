// The cache must dispose only of items that it has stored.
import { TTLCache } from '@isaacs/ttlcache';
import { inEveryOrder, invariant, spec } from 'holds';

function server() {
  const disposed: unknown[] = [];
  const cache = new TTLCache<string, string>({
    ttl: 1000,
    updateAgeOnGet: true,
    dispose: (value) => disposed.push(value),
  });
  return {
    set: async () => void cache.set('key', 'value'),
    get: async () => cache.get('key'),
    get hasPhantom() {
      return disposed.includes(undefined);
    },
  };
}

export const sliding = spec(inEveryOrder({ name: 'ttlcache', world: {}, tasks: { server } }), {
  about: 'a cache with a sliding expiry',
  properties: [invariant('only items are disposed', ({ server }) => !server.hasPhantom)],
});
