import { describe, expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import {
  behaviour,
  each,
  invariant,
  rulebook,
  type Spec,
  spec,
  system,
  vocabulary,
} from '../../../../checker/index.ts';
import { collectOverriddenCalls } from '../../../../checker/language/model/rules.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { run } from '../../commands/cli/fake-io.ts';

const rules = rulebook({ half: (size: number) => size / 2, extra: (): number => 0 });
const limitOf = (size: number) => rules.half(size) + rules.extra();
const { role, protocol, step } = vocabulary<never, 'node'>();

function roles() {
  const limit = limitOf(2);
  const node = role({ initial: () => 0, actions: { add: (n) => n < limit && step(n + 1) } });
  return { node: { count: 1, role: node } };
}

function define() {
  const limit = limitOf(2);
  return behaviour({ n: 0 }, { add: ({ n }) => n < limit && { n: n + 1 } });
}

const inRoles = (fields = {}): Spec =>
  spec(protocol({ name: 'counter', rules, roles }), {
    about: 'rules are called in roles()',
    properties: [
      invariant(
        'at most 1',
        each('node', (n) => n <= 1),
      ),
    ],
    ...fields,
  });

const inDefine = (fields = {}): Spec =>
  spec(system({ name: 'counter', rules, define }), {
    about: 'rules are called in define()',
    properties: [invariant('at most 1', ({ n }) => n <= 1)],
    ...fields,
  });

describe.each([
  ['roles()', inRoles],
  ['define()', inDefine],
])('a rule that is called in %s', (within, specWith) => {
  test('causes no warning', async () => {
    expect(await check(specWith())).toMatchObject({
      outcome: 'holds',
      states: 2,
      diagnostics: [{ code: 'coverage-not-measured' }],
    });
  });

  test.each(['fast', 'reference'] as const)('is replaced for the %s engine', async (engine) => {
    const variants = { more: { set: { half: 5 }, violates: 'at most 1' } };
    const results = [
      await check(specWith({ rules: { extra: () => 4 } }), { engine }),
      await check(specWith({ variants }), { engine, variant: 'more' }),
      await check(specWith(), { engine, set: { extra: 1 } }),
      await check(specWith({ variants }), { engine, variant: 'more', set: { half: 1 } }),
    ];
    expect(results.map(({ outcome }) => outcome)).toEqual([
      'violated',
      'violated',
      'violated',
      'holds',
    ]);
  });

  test('is mutated', async () => {
    const { out } = await run(['check', 'counter', '--mutate'], [specWith()]);
    expect(out).toMatch(/half +its first argument .*at most 1/);
  });

  test('is mutated separately from its other callers', () => {
    const resultsIn = (caller: string) => {
      const mutation = { rule: 'half', within: caller, replacement: { result: 7 } };
      return configure(specWith(), { mutation }).buildCoverage['half']?.[within]?.results;
    };
    expect([resultsIn(within), resultsIn('add')]).toEqual([[7], [1]]);
  });
});

test('--set rejects a result that is neither a boolean nor a number', async () => {
  const { code, err } = await run(['check', 'counter', '--set', 'half=flase'], [inRoles()]);
  expect(err).toContain('The rule half can be set to true, false or a number, but not to "flase".');
  expect(code).toBe(2);
});

test('a replacement that returns an equal array does not override its rule', () => {
  const lists = rulebook({ listOf: (item: number) => [item] });
  const model = system({
    name: 'lists',
    rules: lists,
    define: () => behaviour({ one: lists.listOf(1), two: lists.listOf(2) }, { wait: () => false }),
  });
  const replaced = spec(model, { about: 'lists', properties: [], rules: { listOf: () => [1] } });
  const [, calls] = collectOverriddenCalls(() => configure(replaced));
  expect(calls.map(({ input }) => input)).toEqual([[2]]);
});
