// Deep copies of a state, inside a model's function.

import _ from 'lodash';
import { expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import { checkCommand } from '../../../unit/commands/cli/fake-io.ts';
import { shopWith } from './clone-of-a-native-map.ts';
import { lockWith } from './clonedeep-of-a-process-id.ts';

test('structuredClone of a native Map with equal parts', async () => {
  expect(await check(shopWith((stock) => structuredClone(stock)))).toMatchObject({
    outcome: 'holds',
    states: 4,
  });
});

test('structuredClone of native collections inside an object', async () => {
  const subject = shopWith((stock) => {
    const { hats, rest } = structuredClone({ hats: new Set([stock.get('hat')!]), rest: stock });
    return new Map([...rest, ['hat', [...hats][0]!]]);
  });
  expect(await check(subject)).toMatchObject({ outcome: 'holds', states: 4 });
});

test("lodash's cloneDeep keeps the process ids in a state", async () => {
  const { states } = await check(lockWith((lock) => ({ ...lock })));
  expect(await check(lockWith(_.cloneDeep))).toMatchObject({ outcome: 'holds', states });
});

test('a copy with the prototype of an id is rejected', async () => {
  const subject = lockWith(({ owner, refused }) => ({
    owner: owner && Object.assign(Object.create(Object.getPrototypeOf(owner)), owner),
    refused,
  }));
  const { code, text } = await checkCommand(subject);
  expect(text).toContain(
    'handler "ask" of role lock: a deep copy has copied the id of a process of role user',
  );
  expect(code).toBe(2);
});
