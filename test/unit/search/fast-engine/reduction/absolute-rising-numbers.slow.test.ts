import { Map, Record } from 'immutable';
import { describe, expect, test } from 'vitest';
import {
  atMost,
  atMostOverall,
  type Bound,
  behaviour,
  each,
  eachStep,
  eventually,
  forEach,
  invariant,
  observe,
  type Property,
  processes,
  type Rising,
  rising,
  type Spec,
  spec,
  stepInvariant,
  system,
  vocabulary,
} from '../../../../../checker/index.ts';
import type { ProtocolSubject } from '../../../../../checker/language/model/subject.ts';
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

const CRASH = { crash: 1, restart: 1 };
const ABSOLUTE =
  'depends on the absolute values of the rising numbers of loan, but may use only their differences.';

test('a model that only compares numbers is accepted', async () => {
  expect(await errorOf(specOf({}, { faults: { ...CRASH, loss: 1 } }))).toBe('nothing');
});

test('a handler that compares with a constant is rejected', async () => {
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

type Holders = ProtocolSubject<{ holder: Local }, undefined>;

const withBound = (most: Bound<Holders>) => specOf({}, { bounds: { most } });
const withProperty = (property: Property<Holders>) => specOf({}, { properties: [property] });
const isThird = (token: Token) => token === Token.at(2);

const observing = (note: (token: Token) => Token | undefined, record: (token: Token) => boolean) =>
  spec(
    observe(holders({}), {
      initial: false,
      note: { holder: (_, { token }) => note(token) },
      record: (_, token: Token) => record(token),
    }),
    { about: 'lending', properties: [], rising: { loan: 2 } },
  );

// biome-ignore format: one case on each line
test.each<[string, Spec]>([
  ['action "lend" of role holder', specOf({ actions: { lend: (local) => step(local.set('token', Token.at(1))) } })],
  ['the post-crash state of role holder', specOf({ durable: ['odd'] }, { faults: CRASH })],
  ['recover of role holder', specOf({ recover: (local) => step(local.set('token', Token.first)) }, { faults: CRASH })],
  ['bound "most"', withBound(atMost(3, 'holder', ({ token }) => token))],
  ['bound "most"', withBound(atMostOverall(3, ({ holder }) => holder.map(({ token }) => token).reduce(Token.max)))],
  ['property "state"', withProperty(invariant('state', each('holder', ({ token }) => token !== Token.at(1))))],
  ['property "step"', withProperty(stepInvariant('step', eachStep('holder', (_, { token }) => !isThird(token))))],
  ['property "goal"', withProperty(eventually('goal', each('holder', ({ token }) => token >= Token.at(2))))],
  ['history record', observing((token) => token, isThird)],
  ['history note of role holder', observing((token) => (isThird(token) ? token : undefined), () => true)],
])('a constant in %s is rejected (%#)', async (place, absolute) => {
  expect(await firstLine(absolute)).toBe(`holders: ${place} ${ABSOLUTE}`);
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
    expect(await firstLine(stops)).toBe(`counters: action "rise" ${ABSOLUTE}`);
    const jumps = counters((token) => (token === Token.first ? Token.at(2) : token.next));
    expect(await firstLine(jumps)).toBe(`counters: action "rise" ${ABSOLUTE}`);
  });
});
