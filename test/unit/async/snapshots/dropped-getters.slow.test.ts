// With snapshotted fakes, a property reads a getter that the copy of a task's result lacks.
import { expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import { inEveryOrder, invariant, spec } from '../../../../checker/index.ts';

class Counter {
  count = 0;
  async add() {
    return ++this.count;
  }
}

class Reply {
  readonly status = 201;
  get ok() {
    return this.status < 400;
  }
}

test.each<[string, (reply: Reply) => boolean, string, readonly string[]]>([
  ['a getter, and passes', ({ ok }) => ok !== false, 'holds', ['ok in p']],
  ['a getter, and fails', ({ ok }) => ok === true, 'violated', ['ok in p']],
  ['the field beside a getter', ({ status }) => status === 201, 'holds', []],
])('a property reads %s', async (_, isRight, outcome, subjects) => {
  const model = inEveryOrder({
    name: 'reply',
    world: { counter: new Counter() },
    tasks: { ann: ({ counter }) => counter.add().then(() => new Reply()) },
  });
  const result = await check(
    spec(model, {
      about: 'a result with a getter',
      properties: [invariant('p', ({ ann }) => ann.result === undefined || isRight(ann.result))],
    }),
  );
  const unknown = result.diagnostics.filter(({ code }) => code === 'unknown-field');
  expect([result.outcome, unknown.map(({ subject }) => subject)]).toEqual([outcome, subjects]);
});
