import { expect, test } from 'vitest';
import { compareGuarantees } from '../../../../checker/commands/result-files/guarantees/compare-guarantees.ts';
import { guaranteesOf } from '../../../../checker/commands/result-files/guarantees/guarantees-of.ts';
import { atMost, each, invariant, type Spec, spec, vocabulary } from '../../../../checker/index.ts';
import { configureScopes } from '../../../../checker/language/spec/configuration.ts';
import { checkCommand, run } from '../../commands/cli/fake-io.ts';

const { role, protocol, step } = vocabulary<{ kind: 'none' }, 'counter'>();

const counter = role<number>({ initial: () => 0, actions: { add: (n) => n < 6 && step(n + 1) } });
const model = protocol({ name: 'count', roles: () => ({ counter: { count: 1, role: counter } }) });

type Limit = number | 'unlimited';

const counting = (limit: Limit, scopes: Record<string, { top?: Limit }> = {}, bad = 7): Spec =>
  spec(model, {
    about: 'a counter that stops at six',
    bounds: { top: atMost(limit, 'counter', (n) => n) },
    scopes,
    properties: [
      invariant(
        'low',
        each('counter', (n) => n < bad),
      ),
    ],
  });

const statesOf = async (checked: Spec, ...options: string[]) =>
  JSON.parse((await checkCommand(checked, '--format', 'json', ...options)).out).states;

test('a declaration, a scope and --set can each lift a bound or limit it', async () => {
  expect([
    await statesOf(counting(2)),
    await statesOf(counting(2), '--set', 'top=unlimited'),
    await statesOf(counting(2, { all: { top: 'unlimited' } })),
    await statesOf(counting('unlimited')),
    await statesOf(counting('unlimited'), '--set', 'top=3'),
    await statesOf(counting('unlimited', { few: { top: 1 } })),
  ]).toEqual([3, 7, 7, 7, 4, 2]);
});

test('a report names a bound only where it has a limit', async () => {
  expect((await checkCommand(counting('unlimited'), '--details')).text).not.toMatch(/\btop\b/);
  expect((await checkCommand(counting('unlimited', {}, 5))).text).not.toMatch(/\btop\b/);
  expect((await checkCommand(counting('unlimited'), '--set', 'top=3')).text).toContain('top ≤ 3');
});

test('--sweep takes unlimited among its values', async () => {
  const { text, code } = await checkCommand(counting(2, {}, 5), '--sweep', 'top=3,unlimited');
  expect(text).toMatch(/3 HOLDS .* unlimited VIOLATED/i);
  expect(code).toBe(1);
});

test('--for raises a bound only in the scopes that limit it', async () => {
  const beyond = async (checked: Spec) =>
    JSON.parse((await checkCommand(checked, '--for', '30s', '--format', 'json')).out).beyond;
  const { scopes } = await beyond(counting('unlimited', { few: { top: 1 }, all: {} }));
  expect(scopes[1].settings).toMatchObject([{ setting: 'top', own: 'unlimited', to: 'unlimited' }]);
  expect(await beyond(counting('unlimited'))).toMatchObject({
    searches: 0,
    scopes: [{ settings: [] }],
  });
  expect((await beyond(counting('unlimited', { few: { top: 1 } }, 4))).violation.command).toContain(
    'top=',
  );
});

test.each([2, 'unlimited'] as const)('a trace replays without a bound of %s', async (limit) => {
  const checked = counting(limit, {}, 5);
  const { files } = await checkCommand(checked, '--set', 'top=unlimited');
  expect(
    (await run(['replay', 'counterexamples/count/set/low.json'], [checked], { files })).code,
  ).toBe(0);
});

test('limiting a bound weakens the guarantee, and lifting it does not', () => {
  const guarantees = (one: Spec) => guaranteesOf(one, configureScopes(one));
  const changes = (before: Spec, now: Spec) =>
    compareGuarantees(now, guarantees(before), guarantees(now)).map(([kind, text]) => [kind, text]);
  expect(changes(counting(2), counting('unlimited'))).toEqual([]);
  expect(changes(counting('unlimited'), counting(2))).toEqual([
    ['weaker', 'top went from unlimited to 2'],
  ]);
});
