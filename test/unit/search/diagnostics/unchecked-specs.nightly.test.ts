import { describe, expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import {
  behaviour,
  inEveryOrder,
  invariant,
  reachable,
  rulebook,
  type Spec,
  spec,
  system,
} from '../../../../checker/index.ts';
import { warningsOf } from '../../../../checker/search/engine/diagnostic.ts';
import { run } from '../../commands/cli/fake-io.ts';

const codesOf = async (subject: Spec) => warningsOf(await check(subject)).map(({ code }) => code);

/** The exit code, and the report without its line breaks. */
async function reportOf(subject: Spec, ...options: readonly string[]) {
  const { code, out } = await run(['check', subject.name, ...options], [subject]);
  return { code, text: out.replaceAll(/\s+/g, ' ') };
}

describe('a spec without properties', () => {
  const model = system({
    name: 'empty',
    define: () => behaviour({ x: 0 }, { inc: ({ x }) => ({ x: (x + 1) % 4 }) }),
  });
  const empty = spec(model, { about: 'no property', properties: [] });

  test('is UNTESTED', async () => {
    expect(await codesOf(empty)).toEqual(['no-properties']);
    const { code, text } = await reportOf(empty);
    expect(code).toBe(1);
    expect(text).toContain('[no-properties: empty] The spec has no property or witness.');
    expect(text).toContain("accept: { 'no-properties: empty': 'the reason' },");
  });

  test('has none if it has a witness, or tasks', async () => {
    const witness = spec(model, { about: 'a', properties: [reachable('3', ({ x }) => x === 3)] });
    expect(await codesOf(witness)).toEqual([]);
    const tasks = inEveryOrder({
      name: 'asserting',
      world: { store: { read: async () => 1 } },
      tasks: { ann: async ({ store }) => void expect(await store.read()).toBe(1) },
    });
    expect(await codesOf(spec(tasks, { about: 'an assertion', properties: [] }))).toEqual([]);
  });
});

describe('a rule that a property calls', () => {
  const rules = rulebook({ mayRead: (age: number) => age < 2 });
  const specOf = (mayWait: (age: number) => boolean) =>
    spec(
      system({
        name: 'reader',
        rules,
        define: () =>
          behaviour({ age: 0 }, { wait: ({ age }) => mayWait(age) && { age: age + 1 } }),
      }),
      {
        about: 'a property calls a rule',
        properties: [invariant('no stale read', ({ age }) => !(rules.mayRead(age) && age === 2))],
        variants: { lax: { set: { mayRead: true }, violates: 'no stale read' } },
      },
    );
  const onlyInProperty = specOf((age) => age < 2);
  const shared = specOf((age) => rules.mayRead(age) && age < 5);
  const SEEN =
    '"no stale read" calls the rule mayRead, but rules are not replaced inside properties.';

  test('is not said to be never called', async () => {
    expect(await codesOf(onlyInProperty)).toEqual(['rule-in-property', 'variant-not-caught']);
    expect((await reportOf(onlyInProperty)).text).toContain(`[rule-in-property: mayRead] ${SEEN}`);
  });

  test('is no warning if the model calls it too', async () => {
    expect(await codesOf(shared)).toEqual(['variant-not-caught']);
  });

  test('need not have parameters', async () => {
    const constant = rulebook({ limit: () => 2 });
    const define = () => behaviour({ x: 0 }, { rise: ({ x }) => x < 2 && { x: x + 1 } });
    const subject = spec(system({ name: 'limited', rules: constant, define }), {
      about: 'a constant rule',
      properties: [invariant('low', ({ x }) => x <= constant.limit())],
      variants: { lower: { set: { limit: 1 }, violates: 'low' } },
    });
    const { text } = await reportOf(subject, '--variant', 'lower');
    expect(text).toContain('"low" calls the rule limit, but rules are not replaced');
  });

  test.each([
    ['only the property', onlyInProperty],
    ['the model too', shared],
  ])('explains why the variant holds, if %s calls it', async (_, subject) => {
    const { code, text } = await reportOf(subject, '--variant', 'lax');
    expect(code).toBe(1);
    expect(text.slice(text.indexOf('Search:'))).toContain(SEEN);
  });
});
