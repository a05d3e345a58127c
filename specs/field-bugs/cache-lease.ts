import { because, invariant, reachable, type Spec, spec } from '../../checker/index.ts';
import { cacheLease } from '../../models/field-bugs/cache-lease.ts';

export const cacheLeaseSpec: Spec = spec(cacheLease, {
  about: 'a look-aside cache must not keep a stale value',
  section: '11. Real-world bugs',
  normalRun: 'a row is put into the cache after a change',
  properties: [
    invariant(
      'when no message is in flight, the cache has no old value',
      ({ cache, primary }, { inFlight }) => {
        const held = cache.first()?.value ?? null;
        const row = primary.first();
        return (
          !inFlight.isEmpty() ||
          held === null ||
          held === row ||
          because(`the row is ${row}, the cache has ${held}, and no message is in flight`)
        );
      },
    ),

    reachable(
      'a row is put into the cache after a change',
      ({ cache }, { inFlight }) => inFlight.isEmpty() && cache.first()?.value === 1,
    ),
  ],
  variants: {
    'no-lease': {
      set: { mayPut: true },
      violates: 'when no message is in flight, the cache has no old value',
    },
    // A lease does not help if the replica is behind: the reader gets the old row after the removal.
    'reads-from-a-replica': {
      set: { source: 'replica' },
      violates: 'when no message is in flight, the cache has no old value',
    },
  },
});
