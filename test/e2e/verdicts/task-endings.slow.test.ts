import assert from 'node:assert';
import { describe, expect, test } from 'vitest';
import '../../../checker/commands/library/vitest.ts';
import { atEnd, inEveryOrder, serializable, spec } from '../../../checker/index.ts';
import { NO_TASK_FAILURE } from '../../../checker/language/model/built-in-properties.ts';
import { expectVerdict } from './expect-verdict.ts';
import {
  buy,
  pay,
  Shop,
  specsWith,
  testErrors,
  testHangs,
  testOtherFailures,
  violatedIn,
} from './task-endings.ts';

describe('errors with live fakes', () => testErrors('live'));

describe('other failures beside an intended one with live fakes', () => testOtherFailures('live'));

describe('hangs and assertions with live fakes', () => testHangs('live'));

test('an assertion that fails in a snapshotted fake is a violation, although the task catches it', async () => {
  expect(await violatedIn(specsWith('snapshotted')({ ann: pay, bob: pay }))).toBe(NO_TASK_FAILURE);
});

describe('live fakes', () => {
  const selling = inEveryOrder({
    name: 'selling',
    world: () => ({ shop: new Shop() }),
    tasks: { ann: buy(), bob: buy() },
  });

  test('serializable allows an error that a serial order has too', async () => {
    await expectVerdict(
      spec(selling, { about: 'one ticket', properties: [serializable()] }),
      'HOLDS',
    );
  });

  test('an error does not hide the violation of atEnd in the same execution', async () => {
    const subject = spec(selling, {
      about: 'one ticket',
      properties: [atEnd('unsold', ({ shop }) => shop.left === 1)],
    });
    expect(await violatedIn(subject)).toBe('unsold');
  });

  test("a task may catch its own assertion, which has passed through a fake's transaction", async () => {
    const model = inEveryOrder({
      name: 'rollback',
      world: () => ({ db: { transaction: async (work: () => Promise<void>) => work() } }),
      tasks: {
        ann: ({ db }) => db.transaction(async () => assert(false)).catch(() => 'rolled back'),
      },
    });
    const subject = spec(model, {
      about: 'a rollback',
      properties: [atEnd('it ends', ({ ann }) => ann.result === 'rolled back')],
    });
    await expectVerdict(subject, 'HOLDS');
  });
});
