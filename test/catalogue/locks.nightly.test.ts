import { expect, test } from 'vitest';
import { isLiveness } from '../../checker/language/property/property.ts';
import { configure } from '../../checker/language/spec/configuration.ts';
import type { Spec } from '../../checker/language/spec/spec.ts';
import { checkConfiguration } from '../../checker/search/check.ts';
import { capRegisterSpec } from '../../specs/cap-register.ts';
import { fencingSpec } from '../../specs/fencing.ts';
import { lostUpdateSpec } from '../../specs/lost-update.ts';
import { redisLockSpec } from '../../specs/redis-lock.ts';
import { redisLockExclusionSpec } from '../../specs/redis-lock-exclusion.ts';
import { redlockSpec } from '../../specs/redlock.ts';
import { expectAgreementOf, searching } from '../oracles/reference/agreement.ts';
import type { Settings } from '../support/spaces.ts';

/** State spaces small enough for the reference engine, which only decides safety. */
const SMALL: readonly { readonly spec: Spec; readonly set: Settings }[] = [
  { spec: lostUpdateSpec, set: { crash: 1, restart: 1 } },
  { spec: redisLockSpec, set: { requests: 1, inFlight: 1, crash: 1, restart: 1 } },
  { spec: redisLockExclusionSpec, set: { requests: 1, expiry: 2, pause: 1, jump: 1 } },
  { spec: redlockSpec, set: { servers: 2 } },
  { spec: fencingSpec, set: { synchronous: true, pause: 1 } },
  { spec: capRegisterSpec, set: { mode: 'CA', requests: 1, partition: 1 } },
];

test.each(SMALL)('$spec.name: search and reference explorer agree, with $set', ({ spec, set }) => {
  const configuration = configure(spec, { set });
  const properties = configuration.properties.filter(({ kind }) => !isLiveness(kind));
  return expectAgreementOf({ ...configuration, properties });
});

/** The status of mutual exclusion, with one request each and only the given faults. */
async function excludes(set: Settings): Promise<string | undefined> {
  const configuration = configure(redisLockExclusionSpec, { set: { requests: 1, ...set } });
  const { properties } = await checkConfiguration(configuration, searching('bfs'));
  return properties.find(({ name }) => name === 'critical sections exclude each other')?.status;
}

test('the least sufficient margin is four times the drift and one tick', async () => {
  expect(await excludes({ drift: 0, expiry: 2, margin: 1 })).toBe('holds');
  expect(await excludes({ drift: 0, expiry: 2, margin: 0 })).toBe('violated');
  expect(await excludes({ drift: 1, expiry: 6, margin: 5 })).toBe('holds');
  expect(await excludes({ drift: 1, expiry: 6, margin: 4 })).toBe('violated');
});
