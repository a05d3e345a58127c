import { describe, expect, test } from 'vitest';
import {
  behaviour,
  type ProcessId,
  processes,
  spec,
  system,
  vocabulary,
} from '../../../../checker/index.ts';
import { ModelError } from '../../../../checker/language/errors.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../checker/search/check.ts';
import { searching } from '../../../oracles/reference/agreement.ts';

const { role, protocol } = vocabulary<{ readonly kind: 'none' }, string>();
const idle = role<number>({ initial: () => 0 });

/** Configures a protocol with the given number of processes of each role. */
const withRoles = (
  counts: Readonly<Record<string, number>>,
  symmetricValues: readonly (readonly ProcessId[])[] = [],
) => {
  const model = protocol<Record<string, number>>({
    name: 'offices',
    roles: () =>
      Object.fromEntries(
        Object.entries(counts).map(([name, count]) => [name, { count, role: idle }]),
      ),
    symmetricValues: () => symmetricValues,
  });
  return configure(spec(model, { about: '', properties: [] }));
};

const withSymmetric = (...symmetric: readonly (readonly ProcessId[])[]) =>
  configure(
    spec(system({ name: 'votes', define: () => behaviour({ at: 0 }, {}, { symmetric }) }), {
      about: '',
      properties: [],
    }),
  );

describe('the count of a role', () => {
  test.each([0, 1, 3])('may be %d', (count) => {
    const { model } = withRoles({ clerk: count });
    expect(model).toMatchObject({ processes: Array.from({ length: count }, () => ({})) });
  });

  test.each([Number.NaN, -1, 2.5, Number.POSITIVE_INFINITY, 1e9])('cannot be %d', (count) => {
    expect(() => withRoles({ clerk: count })).toThrow(ModelError);
    expect(() => processes('clerk', count)).toThrow(ModelError);
  });

  test('is rejected with the role and the remedy', () => {
    expect(() => withRoles({ clerk: Number('3 clerks') })).toThrowErrorMatchingInlineSnapshot(
      `[ModelError: offices: the model cannot be built with these parameters: role clerk cannot have NaN processes. The count must be an integer from 0 to 1000.]`,
    );
  });
});

describe('the name of a role', () => {
  test('cannot be the name of a process of another role', () => {
    expect(() => withRoles({ a: 2, 'a-1': 1 })).toThrowErrorMatchingInlineSnapshot(
      `[ModelError: offices: the model cannot be built with these parameters: the role name a-1 looks like the id of a process of role a. Remove the trailing number.]`,
    );
    expect(() => processes('a-1', 1)).toThrow(ModelError);
    expect(() => processes('a', 2)[0]?.as('b-2')).toThrow(ModelError);
  });

  test('may contain numbers and dashes', () => {
    const { model } = withRoles({ a: 2, a1: 1, 'a-b': 2, '1-a': 1 });
    expect(model.kind === 'protocol' && model.processes.map(({ id }) => String(id))).toEqual([
      ...['a-1', 'a-2', 'a1', 'a-b-1', 'a-b-2', '1-a'],
    ]);
  });

  test('cannot be the name of another part of the state', () => {
    expect(() => withRoles({ network: 1 })).toThrowErrorMatchingInlineSnapshot(
      `[ModelError: offices: the model cannot be built with these parameters: a role cannot be named network, because every state already has a part with that name. Rename the role. The reserved names are network, faults, history, partition.]`,
    );
  });
});

describe('an id cannot be in two symmetric families', () => {
  test('of a protocol', () => {
    expect(() =>
      withRoles({ clerk: 2 }, [processes('clerk', 2)]),
    ).toThrowErrorMatchingInlineSnapshot(
      `[ModelError: offices: the model cannot be built with these parameters: the id clerk-1 belongs to two families of processes or symmetric values. Give each family a different name.]`,
    );
    expect(() => withRoles({ clerk: 2 }, [processes('form', 2)])).not.toThrow();
  });

  test('of a state-machine model', () => {
    expect(() =>
      withSymmetric(processes('vote', 3), processes('vote', 2)),
    ).toThrowErrorMatchingInlineSnapshot(
      `[ModelError: votes: the model cannot be built with these parameters: the id vote-1 belongs to two families of processes or symmetric values. Give each family a different name.]`,
    );
    expect(() => withSymmetric(processes('vote', 3), processes('voter', 3))).not.toThrow();
  });
});

describe('errors that a compiler would find, in a model in JavaScript', () => {
  const { step } = vocabulary<{ readonly kind: 'none' }, string>();
  const checked = (role: object, population: object = {}) => {
    const model = protocol<Record<string, unknown>>({
      name: 'offices',
      roles: () => ({
        clerk: { count: 1, role: { initial: () => ({ vote: 0 }), ...role }, ...population },
      }),
    });
    const offices = spec(model, { about: '', properties: [], faults: { crash: 1 } });
    return (async () => checkConfiguration(configure(offices), searching('bfs')))();
  };

  test.each<[string, object, object, string]>([
    [
      'a misspelt field of a role',
      { action: {} },
      {},
      'There is no field of role clerk named "action". Did you mean actions?',
    ],
    [
      'a misspelt field beside it',
      {},
      { symetric: true },
      'role clerk named "symetric". Did you mean symmetric?',
    ],
    [
      'a durable field that there is not',
      { durable: ['vot'] },
      {},
      'the durable field "vot" is not a field of the local state',
    ],
    [
      'a message that is not sent to anybody',
      { actions: { tell: () => step(0, { kind: 'none' } as never) } },
      {},
      'a step has an effect that was not created with send, close, start or stop',
    ],
  ])('%s', async (_, role, population, said) => {
    await expect(checked(role, population)).rejects.toThrow(said);
  });
});

test('falsy alternatives are ignored in an array too, and effects may be nested', async () => {
  type Message = { readonly kind: 'go' };
  const { role, protocol, step, send, sendAll } = vocabulary<Message, 'one' | 'other'>();
  const other = role<number>({ initial: () => 0 });
  const one = role<number>({
    initial: () => 0,
    actions: {
      // The compiler wants steps only, but models also run without it.
      go: (at, { self, all }) =>
        [1, 2, 3].map(
          (next) =>
            at === 0 &&
            next < 3 &&
            step(next, [
              sendAll(all('other'), { kind: 'go' }),
              [send(self, { kind: 'go' })],
              false,
            ]),
        ) as never,
    },
  });
  const roles = () => ({ one: { count: 1, role: one }, other: { count: 2, role: other } });
  const define = () =>
    behaviour({ at: 0 }, { go: ({ at }) => [at === 0 && { at: 1 }, undefined] as never });
  for (const engine of ['fast', 'reference'] as const) {
    const statesOf = async (model: Parameters<typeof spec>[0]) => {
      const configuration = configure(spec(model, { about: '', properties: [] }));
      return (await checkConfiguration(configuration, searching('bfs', { engine }))).states;
    };
    // After each of the two steps, three messages arrive in any order.
    expect(await statesOf(protocol({ name: 'go', roles }))).toBe(1 + 2 * 2 ** 3);
    expect(await statesOf(system({ name: 'go', define }))).toBe(2);
  }
});
