// An `atEnd` whose falsy results pass, and correct ones that resemble it.
import { expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import { atEnd, inEveryOrder, spec } from '../../../../checker/index.ts';
import { warningsOf } from '../../../../checker/search/engine/diagnostic.ts';

class Slot {
  readonly guests: string[] = [];
  async isFree() {
    return this.guests.length === 0;
  }
  async insert(guest: string) {
    this.guests.push(guest);
  }
}

async function book(slot: Pick<Slot, 'isFree' | 'insert'>, guest: string) {
  if (!(await slot.isFree())) return { isRefused: true };
  await slot.insert(guest);
  return undefined;
}

const model = inEveryOrder({
  name: 'slot',
  world: () => ({ slot: new Slot() }),
  tasks: { ann: ({ slot }) => book(slot, 'ann'), bob: ({ slot }) => book(slot, 'bob') },
});

type Result = Awaited<ReturnType<typeof book>>;

/** A race leaves both results undefined. Otherwise, either guest may be the one who is refused. */
async function warningsFor(test: (ann: Result, bob: Result) => unknown) {
  const result = await check(
    spec(model, {
      about: 'two guests',
      properties: [atEnd('p', ({ ann, bob }) => test(ann.result, bob.result))],
    }),
  );
  expect(result.outcome).toBe('holds');
  return warningsOf(result).map(({ code, message }) => `${code}: ${message}`);
}

test('an atEnd that returns the result of find gets a warning', async () => {
  expect(await warningsFor((...results) => results.find(Boolean))).toMatchInlineSnapshot(`
    [
      "falsy-result-passes: atEnd "p" returned a truthy value in one execution, and undefined in another. Both pass, because only false, because(…) and an exception violate the property. Return a boolean, such as count > 0 or rows.some(…). If the value is no condition, return nothing.",
    ]
  `);
});

test.each<[string, (ann: Result, bob: Result) => unknown]>([
  ['before', (ann, bob) => (ann ? true : bob && null)],
  ['after', (ann, bob) => (ann ? true : bob ? undefined : null)],
])('an early return does not hide a null %s it', async (_, test) => {
  expect(await warningsFor(test)).toEqual([expect.stringContaining('and null in another')]);
});

test.each<[string, (ann: Result, bob: Result) => unknown]>([
  ['returns early or true', (ann) => (ann === undefined ? undefined : true)],
  ['returns an optional boolean, which looks the same', (ann, bob) => (ann ?? bob)?.isRefused],
  ['returns nothing', () => {}],
])('an atEnd that %s gets no warning', async (_, test) => {
  expect(await warningsFor(test)).toEqual([]);
});
