import { describe, expect, test } from 'vitest';
import {
  action,
  alwaysEventually,
  anyStep,
  behaviour,
  each,
  environment,
  eventually,
  forEach,
  oneOf,
  processes,
  type Spec,
  spec,
  strong,
  system,
  vocabulary,
  weak,
} from '../../../../checker/index.ts';
import type { Fairness } from '../../../../checker/language/property/fairness.ts';
import { searchSpec } from '../search-spec.ts';

/** The result for the only property of a spec. */
async function resultOf(one: Spec) {
  const { properties, actions, findings } = await searchSpec(one);
  return { ...properties[0], actions, findings };
}

const statusOf = async (one: Spec) => (await resultOf(one)).status;

/**
 * The verdicts are those that TLC gives for the formula in the name, by the definitions: WF_vars(A) is violated by a run in which a step of A
 * that changes vars is possible for ever and never happens.
 */
describe('fairness as in TLA+', () => {
  const ids = processes('lamp', 2);
  const [first, second] = ids;
  const lamps = system({
    name: 'lamps',
    define: () =>
      behaviour(
        { on: [false, false] as readonly boolean[] },
        {
          toggle: forEach(ids, ({ on }, lamp) => {
            const index = ids.indexOf(lamp);
            return { on: on.with(index, !on[index]) };
          }),
          look: () => ({}),
        },
      ),
  });
  const firstShines = (...fairness: readonly Fairness[]) =>
    spec(lamps, {
      about: 'two lamps, each of which may be switched at any time',
      properties: [
        alwaysEventually('the first is on again and again', ({ on }) => on[0] === true, {
          fairness,
        }),
      ],
    });

  test.each([
    ['nothing', [], 'violated'],
    ['\\A i: WF_vars(Toggle(i))', [weak('toggle')], 'holds'],
    ['WF_vars(\\E i: Toggle(i))', [weak(oneOf('toggle'))], 'violated'],
    ['SF_vars(\\E i: Toggle(i))', [strong(oneOf('toggle'))], 'violated'],
    ['WF_vars(Next)', [weak(anyStep)], 'violated'],
    ['WF_vars(Toggle(1))', [weak(action('toggle', first))], 'holds'],
    ['WF_vars(Toggle(2))', [weak(action('toggle', second))], 'violated'],
    [
      '\\A i: WF_vars(Toggle(i) \\/ Look(i))',
      [weak(...ids.map((id) => oneOf(action('toggle', id), 'look')))],
      'holds',
    ],
  ])('%s', async (_, fairness, expected) => {
    expect(await statusOf(firstShines(...fairness))).toBe(expected);
  });
});

test('a member that does not exist is not every member', () => {
  const [, , third] = processes('lamp', 2);
  expect(() => action('toggle', third)).toThrow(
    'action "toggle": the second argument is undefined',
  );
});

describe('fairness as in TLA+ of steps that are enabled infinitely often', () => {
  /** Two doors are open in turn, and who goes through one is there. */
  const doors = system({
    name: 'doors',
    define: () =>
      behaviour(
        { open: 0, there: false },
        {
          turn: ({ open }) => ({ open: 1 - open }),
          left: ({ open, there }) => open === 0 && !there && { there: true },
          right: ({ open, there }) => open === 1 && !there && { there: true },
        },
      ),
  });
  test.each([
    ['WF_vars(Left) /\\ WF_vars(Right)', [weak('left', 'right')], 'violated'],
    ['WF_vars(Left \\/ Right)', [weak(oneOf('left', 'right'))], 'holds'],
    ['SF_vars(Left)', [strong('left')], 'violated'],
    ['WF_vars(Turn) /\\ SF_vars(Left)', [weak('turn'), strong('left')], 'holds'],
    ['WF_vars(Next)', [weak(anyStep)], 'violated'],
  ])('%s', async (_, fairness, expected) => {
    const arrives = spec(doors, {
      about: 'doors',
      properties: [eventually('there', ({ there }) => there, { fairness })],
    });
    expect(await statusOf(arrives)).toBe(expected);
  });

  test('WF_vars(Next) forces steps that change something, and no others', async () => {
    const counter = system({
      name: 'counter',
      define: () =>
        behaviour({ n: 0 }, { wait: ({ n }) => ({ n }), up: ({ n }) => n < 3 && { n: n + 1 } }),
    });
    const ends = (fairness: readonly Fairness[]) =>
      spec(counter, {
        about: 'a counter',
        properties: [eventually('it is 3', ({ n }) => n === 3, { fairness })],
      });
    expect(await statusOf(ends([weak(anyStep)]))).toBe('holds');
    expect(await statusOf(ends([weak('wait')]))).toBe('violated');
  });
});

describe('an action with the name of another transition', () => {
  type Parcel = { readonly kind: 'parcel' };
  const { role, protocol, step, sendAll } = vocabulary<Parcel, 'post' | 'house', 'nap'>();
  const house = role<boolean>({ initial: () => false, on: { parcel: () => step(true) } });

  const postWith = (name: string) =>
    protocol({
      name: 'post',
      roles: () => ({
        post: {
          count: 1,
          role: role<boolean>({
            initial: () => false,
            actions: {
              [name]: (isDone, { all }) =>
                !isDone && step(true, sendAll(all('house'), { kind: 'parcel' })),
            },
          }),
        },
        house: { count: 1, role: house },
      }),
    });
  const arrives = (name: string, ...terms: Fairness['terms']) =>
    spec(postWith(name), {
      about: 'a parcel',
      faults: { crash: 1, restart: 1 },
      crashing: ['post'],
      properties: [
        eventually(
          'the parcel arrives',
          each('house', (has) => has),
          { fairness: weak(...terms) },
        ),
      ],
    });

  test.each(['deliver', 'receive parcel', 'tick', 'ship'])(
    'is meant by this name: %s',
    async (name) => {
      expect(await statusOf(arrives(name, name))).toBe('violated');
      expect(await statusOf(arrives(name, action(name)))).toBe('violated');
      expect(await statusOf(arrives(name, action(name), environment('deliver')))).toBe('violated');
      const terms = [action(name), environment('deliver'), environment('restart')];
      expect(await statusOf(arrives(name, ...terms))).toBe('holds');
    },
  );

  test('is reported with both meanings, and counted on its own', async () => {
    const { findings, actions } = await resultOf(arrives('restart', 'restart', 'deliver'));
    expect(findings).toContainEqual(expect.objectContaining({ code: 'ambiguous-fairness' }));
    expect(actions.map(({ name }) => name)).toMatchInlineSnapshot(`
      [
        "action restart",
        "receive parcel",
        "crash",
        "restart",
      ]
    `);
    expect((await resultOf(arrives('ship', 'ship', 'deliver'))).notes).toBeUndefined();
  });
});

describe('an action of two roles', () => {
  const { role, protocol, step } = vocabulary<never, 'client' | 'server'>();
  const retrying = role<number>({ initial: () => 0, actions: { retry: () => step(1) } });
  const both = protocol({
    name: 'both',
    roles: () => ({
      client: { count: 2, role: retrying },
      server: { count: 1, role: retrying },
    }),
  });
  const [client] = processes('client', 2);
  const retries = (role: 'client' | 'server', ...terms: Fairness['terms']) =>
    spec(both, {
      about: 'both retry',
      properties: [
        eventually(
          'retried',
          each(role, (n) => n === 1),
          { fairness: weak(...terms) },
        ),
      ],
    });

  test('is fair for each process, or for those of one role, or for one', async () => {
    expect(await statusOf(retries('client', 'retry'))).toBe('holds');
    expect(await statusOf(retries('server', 'retry'))).toBe('holds');
    expect(await statusOf(retries('client', action('retry', 'client')))).toBe('holds');
    expect(await statusOf(retries('server', action('retry', 'client')))).toBe('violated');
    expect(await statusOf(retries('client', action('retry', client)))).toBe('violated');
  });

  test.each([
    ['retri'],
    [action('retri')],
    [action('retry', 'servers')],
    [environment('retry')],
    [oneOf('retry', 'restrt')],
  ])('that does not exist is rejected', async (term) => {
    await expect(resultOf(retries('client', term))).rejects.toThrow();
  });
});
