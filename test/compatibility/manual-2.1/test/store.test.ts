import { register } from 'holds';
import { recorder } from 'holds/check';
import { expect, test } from 'vitest';
import 'holds/vitest';
import { Store } from '../src/store.ts';

const object = register(0);

// Remove `.fails` once the store is fixed.
test.fails('the store is linearizable', async () => {
  const store = new Store();
  const calls = recorder(object);
  const client = async (name: string, first: number) => {
    for (let value = first; value < first + 10; value++) {
      await calls.call(name, { kind: 'write', value }, () => store.write(value));
      await calls.call(name, { kind: 'read' }, () => store.read());
    }
  };
  await Promise.all([client('ann', 100), client('bob', 200)]);
  expect(calls.history).toBeLinearizable(object);
});
