import { expect, test } from 'vitest';
import { atMostOverall } from '../../../../../checker/index.ts';
import type { SystemSubject } from '../../../../../checker/language/model/subject.ts';
import { type Selector, type State, search } from './bag.ts';

test('a slow spelling is named with the fast one, although a bound runs more often', async () => {
  const size = atMostOverall<SystemSubject<State>>(14, ({ net }) => net.bag.size);
  const selector: Selector = ({ net: { bag } }) => (bag.has(0) ? [...bag.keys()] : []);
  const { hotFunction, hotReason } = await search(selector, 14, { size });
  expect(hotFunction).toBe('bag: action "drop"');
  expect(hotReason).toMatch(
    /^It reads all of net.bag, because of "keys" at \S+split-action.nightly.test.ts:\d+\. It is faster if forEach selects exactly net.bag.keys\(\),/,
  );
});
