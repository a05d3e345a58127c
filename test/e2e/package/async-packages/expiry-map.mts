// An item must live for maxAge after it was last set.
import ExpiryMap from 'expiry-map';
import { inEveryOrder, invariant, spec } from 'holds';

const MAX_AGE = 1000;

function cache() {
  const map = new ExpiryMap<string, number>(MAX_AGE);
  let expiresAt = 0;
  const set = async () => {
    map.set('key', 1);
    expiresAt = Date.now() + MAX_AGE;
  };
  const isLost = async () => Date.now() < expiresAt && !map.has('key');
  return { first: set, second: set, third: set, isLost };
}

export const expiry = spec(inEveryOrder({ name: 'expiry-map', world: {}, tasks: { cache } }), {
  about: 'a key is set three times',
  properties: [invariant('no item expires early', ({ cache }) => cache.isLost?.result !== true)],
});
