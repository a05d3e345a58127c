import { Map, Record } from 'immutable';
import { describe, expect, test } from 'vitest';
import {
  atMost,
  atMostOverall,
  behaviour,
  each,
  eachStep,
  eventually,
  forEach,
  invariant,
  observe,
  processes,
  type Rising,
  rising,
  type Spec,
  spec,
  stepInvariant,
  system,
  vocabulary,
} from '../../../../../checker/index.ts';
import { configure } from '../../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../../checker/search/check.ts';
import { searching } from '../../../../oracles/reference/agreement.ts';

type Token = Rising<'loan'>;
const Token = rising('loan');

/** The error for a spec that declares numbers as rising, but depends on their absolute values. */
async function errorOf(absolute: Spec): Promise<string> {
  // With `rising=false` the spec is valid.
  const all = searching('bfs', { keepGoing: true });
  await checkConfiguration(configure(absolute, { set: { rising: false } }), all);
  const error: unknown = await checkConfiguration(configure(absolute), all).catch(
    (thrown: unknown) => thrown,
  );
  return error instanceof Error ? error.message : 'nothing';
}

const firstLine = async (absolute: Spec): Promise<string> =>
  (await errorOf(absolute)).split('\n')[0] ?? '';

type Message = { readonly kind: 'lend'; readonly token: Token };
const { protocol, role, send, step } = vocabulary<Message, 'holder'>();

const Local = Record({ token: Token.first, seen: Token.none, odd: false }, 'Local');
type Local = ReturnType<typeof Local>;

/** Two processes that send each other ever higher tokens. */
const RELATIVE = role<Local>({
  initial: () => Local(),
  durable: ['token'],
  actions: {
    lend: (local, { peers }) => {
      const token = local.token.next;
      return step(local.merge({ token }), ...peers.map((to) => send(to, { kind: 'lend', token })));
    },
  },
  on: { lend: (local, { token }) => step(local.merge({ token: Token.max(token, local.token) })) },
});

const holders = (changes: Partial<typeof RELATIVE>) =>
  protocol<{ holder: Local }>({
    name: 'holders',
    roles: () => ({ holder: { count: 2, role: { ...RELATIVE, ...changes } } }),
  });

const specOf = (changes: Partial<typeof RELATIVE>, more: object = {}): Spec =>
  spec(holders(changes), {
    about: 'lending',
    properties: [
      invariant(
        'nobody has seen more than it has',
        each('holder', ({ seen, token }) => seen <= token),
      ),
    ],
    rising: { loan: 2 },
    ...more,
  });

describe('a model that only compares numbers', () => {
  test('is accepted', async () => {
    expect(await errorOf(specOf({}))).toBe('nothing');
    expect(await errorOf(specOf({}, { faults: { crash: 1, restart: 1, loss: 1 } }))).toBe(
      'nothing',
    );
  });
});

describe('a protocol is rejected', () => {
  test('if a handler compares with a constant', async () => {
    const odd = specOf({
      on: { lend: (local, { token }) => step(local.set('odd', token === Token.at(2))) },
    });
    expect(await errorOf(odd)).toMatchInlineSnapshot(`
      "holders: handler "lend" of role holder depends on the absolute values of the rising numbers of loan, but may use only their differences.
        input: holder-2 in {token 0, seen none, odd false} with {kind lend, token 1} from holder-1
        result: {token 0, seen none, odd false}
        with every loan 1 higher: holder-2 in {token 1, seen none, odd false} with {kind lend, token 2} from holder-1
        result: {token 1, seen none, odd true}
      The second result must equal the first with every loan 1 higher. Look for code that compares a rising number with a constant, or uses the first number in the middle of an execution (use \`none\` to mean "no number yet"). To turn this reduction off, add --set rising=false."
    `);
  });

  test('if an action starts from a constant', async () => {
    const reset = specOf({ actions: { lend: (local) => step(local.set('token', Token.at(1))) } });
    expect(await firstLine(reset)).toMatchInlineSnapshot(
      `"holders: action "lend" of role holder depends on the absolute values of the rising numbers of loan, but may use only their differences."`,
    );
  });

  test('if a crash resets a number to the first one', async () => {
    const forgetful = specOf({ durable: ['odd'] }, { faults: { crash: 1, restart: 1 } });
    expect(await firstLine(forgetful)).toMatchInlineSnapshot(
      `"holders: the post-crash state of role holder depends on the absolute values of the rising numbers of loan, but may use only their differences."`,
    );
  });

  test('if a recovery resets a number to the first one', async () => {
    const recover = (local: Local) => step(local.set('token', Token.first));
    expect(
      await firstLine(specOf({ recover }, { faults: { crash: 1, restart: 1 } })),
    ).toMatchInlineSnapshot(
      `"holders: recover of role holder depends on the absolute values of the rising numbers of loan, but may use only their differences."`,
    );
  });
});

describe('a spec is rejected', () => {
  test('if a bound on a process counts from the first number', async () => {
    const bounds = {
      most: atMost<never, never>(3, 'holder' as never, ({ token }: Local) => token),
    };
    expect(await firstLine(specOf({}, { bounds }))).toMatchInlineSnapshot(
      `"holders: bound "most" depends on the absolute values of the rising numbers of loan, but may use only their differences."`,
    );
  });

  test('if a bound on the whole state counts from the first number', async () => {
    const most = atMostOverall<never>(3, ({ holder }: { holder: Map<unknown, Local> }) =>
      holder.map(({ token }) => token).reduce(Token.max),
    );
    expect(await firstLine(specOf({}, { bounds: { most } }))).toMatchInlineSnapshot(
      `"holders: bound "most" depends on the absolute values of the rising numbers of loan, but may use only their differences."`,
    );
  });

  test('if an invariant compares with a constant', async () => {
    const properties = [
      invariant(
        'nobody has the second token',
        each<never, never>('holder' as never, ({ token }: Local) => token !== Token.at(1)),
      ),
    ];
    expect(await firstLine(specOf({}, { properties }))).toMatchInlineSnapshot(
      `"holders: property "nobody has the second token" depends on the absolute values of the rising numbers of loan, but may use only their differences."`,
    );
  });

  test('if a property of steps compares with a constant', async () => {
    const properties = [
      stepInvariant(
        'nobody gets the third token',
        eachStep<never, never>(
          'holder' as never,
          (_: Local, { token }: Local) => token !== Token.at(2),
        ),
      ),
    ];
    expect(await firstLine(specOf({}, { properties }))).toMatchInlineSnapshot(
      `"holders: property "nobody gets the third token" depends on the absolute values of the rising numbers of loan, but may use only their differences."`,
    );
  });

  test('if a liveness property compares with a constant', async () => {
    const properties = [
      eventually(
        'someone gets the third token',
        each<never, never>('holder' as never, ({ token }: Local) => token >= Token.at(2)),
      ),
    ];
    expect(await firstLine(specOf({}, { properties }))).toMatchInlineSnapshot(
      `"holders: property "someone gets the third token" depends on the absolute values of the rising numbers of loan, but may use only their differences."`,
    );
  });
});

describe('a history is rejected', () => {
  test('if it compares with a constant', async () => {
    const model = observe(holders({}), {
      initial: false,
      note: { holder: (_, { token }) => ({ token }) },
      record: (_, { token }) => token === Token.at(2),
    });
    const absolute = spec(model, { about: 'lending', properties: [], rising: { loan: 2 } });
    expect(await firstLine(absolute)).toMatchInlineSnapshot(
      `"holders: history record depends on the absolute values of the rising numbers of loan, but may use only their differences."`,
    );
  });

  test('if its events depend on a constant', async () => {
    const model = observe(holders({}), {
      initial: false,
      note: { holder: (_, { token }) => (token === Token.at(2) ? 'third' : undefined) },
      record: () => true,
    });
    const absolute = spec(model, { about: 'lending', properties: [], rising: { loan: 2 } });
    expect(await firstLine(absolute)).toMatchInlineSnapshot(
      `"holders: history note of role holder depends on the absolute values of the rising numbers of loan, but may use only their differences."`,
    );
  });
});

describe('a state-machine model', () => {
  const ids = processes('node', 2);
  const counters = (change: (token: Token, all: Map<unknown, Token>) => Token | false) =>
    spec(
      system({
        name: 'counters',
        define: () =>
          behaviour(
            { tokens: Map(ids.map((id) => [id, Token.first])) },
            {
              rise: forEach(ids, ({ tokens }, id) => {
                const token = change(tokens.get(id, Token.first), tokens);
                return token !== false && { tokens: tokens.set(id, token) };
              }),
            },
          ),
      }),
      {
        about: 'two that count',
        properties: [
          eventually('they differ by two', ({ tokens }) =>
            tokens.some((one) => tokens.some((other) => one > other.next)),
          ),
        ],
        rising: { loan: 2 },
      },
    );

  test('is reduced to the differences of its numbers', async () => {
    const result = await checkConfiguration(
      configure(counters(({ next }) => next)),
      searching('bfs'),
    );
    // Differences of 0, 1 and 2, in both orders.
    expect([result.states, result.transitions]).toEqual([5, 8]);
    expect(result.limits).toEqual([{ name: 'loanSpread', limit: 2, cut: 2 }]);
  });

  test('is rejected if an action compares with a constant', async () => {
    const stops = counters((token) => token < Token.at(3) && token.next);
    expect(await firstLine(stops)).toMatchInlineSnapshot(
      `"counters: action "rise" depends on the absolute values of the rising numbers of loan, but may use only their differences."`,
    );
    const jumps = counters((token) => (token === Token.first ? Token.at(2) : token.next));
    expect(await firstLine(jumps)).toMatchInlineSnapshot(
      `"counters: action "rise" depends on the absolute values of the rising numbers of loan, but may use only their differences."`,
    );
  });
});
