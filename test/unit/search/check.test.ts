import { describe, expect, test } from 'vitest';
import { type CheckOptions, check } from '../../../checker/commands/library/check.ts';
import { inEveryOrder, type Spec, spec, vocabulary } from '../../../checker/index.ts';
import { configure } from '../../../checker/language/spec/configuration.ts';
import { chooseSearch } from '../../../checker/search/check.ts';
import type { PropertyResult } from '../../../checker/search/engine/result.ts';
import { outcomeOf } from '../../../checker/search/verdict.ts';
import { run } from '../commands/cli/fake-io.ts';

const { role, protocol } = vocabulary<{ kind: 'ping' }, 'node'>();
const idle = protocol({
  name: 'idle',
  roles: () => ({ node: { count: 1, role: role<number>({ initial: () => 0 }) } }),
});
const shop = inEveryOrder({
  name: 'shop',
  world: () => ({ store: { get: async () => 1 } }),
  tasks: { ann: ({ store }) => store.get() },
});

const definition = { about: 'nothing', properties: [] };
const SPECS = {
  plain: spec(idle, definition),
  any: spec(idle, { ...definition, network: 'any' }),
  live: spec(shop, definition),
} satisfies Record<string, Spec>;

test.each([
  ['plain', 'dfs', 'states'],
  ['plain', 'guided', 'guided'],
  ['any', 'guided', 'covering'],
  ['live', 'guided', 'reexecution'],
] as const)('a %s spec with the strategy %s gets the search %s', (name, strategy, kind) => {
  expect(chooseSearch(configure(SPECS[name]), strategy).name).toBe(kind);
});

describe('an option that no scope accepts is rejected', () => {
  test.each<readonly [keyof typeof SPECS, CheckOptions, string]>([
    ['plain', { schedule: ['ann'] }, 'The option schedule does not work with idle, which has'],
    ['any', { strategy: 'dfs' }, "strategy: 'dfs' does not work with network=any"],
    ['any', { engine: 'reference' }, "engine: 'reference' does not work with network=any"],
    ['any', { limits: { depth: 1 } }, 'limits.depth does not work with network=any'],
    ['live', { strategy: 'guided' }, "strategy: 'guided' does not work with shop, which uses"],
    ['live', { engine: 'fast' }, "engine: 'fast' does not work with shop"],
    ['live', { limits: { depth: 1 } }, 'limits.depth does not work with shop'],
  ])('by the library: %s, %j', async (name, options, message) => {
    await expect(check(SPECS[name], options)).rejects.toThrow(message);
  });

  test.each([
    ['--strategy dfs', '--strategy dfs'],
    ['--engine plain', '--engine plain'],
    ['--disk folder', '--disk'],
    ['--max-depth 3', '--max-depth'],
    ['--for 1m', '--for'],
    ['--output graph=states.dot', 'The output format graph'],
  ])('by the command: %s', async (line, option) => {
    const { code, err } = await run(['check', 'shop', ...line.split(' ')], [SPECS.live]);
    expect(err).toContain(`${option} does not work with shop`);
    expect(code).toBe(2);
  });
});

describe('the verdict', () => {
  const skipped = { name: 'x', status: 'undecided', isSkipped: true } as const;

  test.each<readonly [PropertyResult, boolean, boolean, string]>([
    [{ name: 'x', kind: 'invariant', status: 'holds' }, true, false, 'holds'],
    [{ name: 'x', kind: 'invariant', status: 'holds' }, false, false, 'inconclusive'],
    [{ name: 'x', kind: 'invariant', status: 'violated' }, false, false, 'violated'],
    [{ name: 'x', kind: 'reachable', status: 'undecided' }, true, true, 'inconclusive'],
    [{ ...skipped, kind: 'reachable' }, true, true, 'holds'],
    [{ ...skipped, kind: 'reachable' }, true, false, 'inconclusive'],
    [{ ...skipped, kind: 'reachable' }, false, true, 'inconclusive'],
    [{ ...skipped, kind: 'invariant' }, true, true, 'inconclusive'],
  ])('on %j, complete: %s, one of several scopes: %s', (property, complete, isOne, outcome) => {
    expect(outcomeOf({ properties: [property], complete }, isOne)).toBe(outcome);
  });
});
