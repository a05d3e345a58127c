/** Small specs with one variant each, written correctly or with a careless mistake that still lets them pass. */

import {
  atMost,
  behaviour,
  each,
  eachStep,
  invariant,
  rulebook,
  type Spec,
  spec,
  stepInvariant,
  system,
  vocabulary,
} from '../../../../checker/index.ts';

const EXPIRY = 2;
const leaseRules = rulebook({ isValid: (now: number) => now < EXPIRY });

const lease = system({
  name: 'lease',
  rules: leaseRules,
  define: () =>
    behaviour(
      { now: 0, readAt: 0, isRenewed: false },
      {
        tick: ({ now }) => now < 3 && { now: now + 1 },
        renew: ({ isRenewed }) => !isRenewed && { isRenewed: true },
        read: ({ now, isRenewed }) => (leaseRules.isValid(now) || isRenewed) && { readAt: now },
      },
    ),
});

/** The mistake is `<=` for `<` in the premise. */
export const leaseSpec = (isWeak: boolean): Spec =>
  spec(lease, {
    about: 'a read needs a lease',
    properties: [
      invariant(
        'a late read has a renewed lease',
        ({ readAt, isRenewed }) => (isWeak ? readAt <= EXPIRY : readAt < EXPIRY) || isRenewed,
      ),
    ],
    variants: {
      bug: {
        set: { isValid: (now) => now <= EXPIRY },
        violates: 'a late read has a renewed lease',
      },
    },
  });

const storeRules = rulebook({ isEnough: (copies: number) => copies >= 2 });

const store = system({
  name: 'store',
  rules: storeRules,
  define: () =>
    behaviour(
      { primary: 0, backup: 0, acknowledged: 0 },
      {
        write: () => ({ primary: 1 }),
        copy: ({ primary }) => ({ backup: primary }),
        acknowledge: ({ primary, backup }) =>
          storeRules.isEnough(primary + backup) && { acknowledged: 1 },
      },
    ),
});

const storeWith = (
  holds: (replicas: readonly [primary: number, backup: number], acknowledged: number) => boolean,
): Spec =>
  spec(store, {
    about: 'a write is replicated before it is acknowledged',
    properties: [
      invariant('no write is lost', ({ primary, backup, acknowledged }) =>
        holds([primary, backup], acknowledged),
      ),
    ],
    variants: { bug: { set: { isEnough: (copies) => copies > 0 }, violates: 'no write is lost' } },
  });

/** The mistake is `filter` for `every`. */
export const filterSpec = (isWeak: boolean): Spec =>
  storeWith((replicas, acknowledged) =>
    isWeak
      ? replicas.filter((version) => version >= acknowledged).length > 0
      : replicas.every((version) => version >= acknowledged),
  );

/** The mistake is a comparison of a value with itself. */
export const sameSpec = (isWeak: boolean): Spec =>
  storeWith(
    ([primary, backup], acknowledged) =>
      acknowledged === 0 || primary === (isWeak ? primary : backup),
  );

type Update = { readonly kind: 'update'; readonly version: number };
const { role, protocol, step, sendAll } = vocabulary<Update, 'writer' | 'cache'>();
const cacheRules = rulebook({ isNewer: (version: number, cached: number) => version > cached });

const cache = protocol({
  name: 'cache',
  rules: cacheRules,
  roles: () => ({
    writer: {
      count: 1,
      role: role<number>({
        initial: () => 0,
        actions: {
          write: (last, { all }) =>
            step(last + 1, sendAll(all('cache'), { kind: 'update', version: last + 1 })),
        },
      }),
    },
    cache: {
      count: 1,
      role: role<number>({
        initial: () => 0,
        on: {
          update: (cached, { version }) => cacheRules.isNewer(version, cached) && step(version),
        },
      }),
    },
  }),
});

/** The mistake is an assumed FIFO network, or a bound that leaves a single write. */
export const cacheSpec = (network: 'fifo' | 'unordered', writes = 2): Spec =>
  spec(cache, {
    about: 'a cache ignores old updates',
    properties: [
      stepInvariant(
        'the version never falls',
        eachStep('cache', (before, after) => after >= before),
      ),
      invariant(
        'the version is not negative',
        each('cache', (version) => version >= 0),
      ),
    ],
    network,
    bounds: { writes: atMost(writes, 'writer', (last) => last) },
    variants: { bug: { set: { isNewer: true }, violates: 'the version never falls' } },
  });
