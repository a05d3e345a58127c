import { expect, test } from 'vitest';
import {
  eachStep,
  invariant,
  messagesInFlight,
  type Rising,
  reachable,
  rising,
  rulebook,
  some,
  spec,
  stepInvariant,
  vocabulary,
} from '../../../../checker/index.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import {
  exceededBound,
  transitionSystemOf,
} from '../../../../checker/search/semantics/configured-system.ts';
import { checkCommand, run } from '../../commands/cli/fake-io.ts';

const Token = rising('token');
type Token = Rising<'token'>;
type Message = { kind: 'acquire' } | { kind: 'granted' | 'write'; token: Token };
const { role, protocol, step, send } = vocabulary<Message, 'client' | 'lock' | 'storage'>();
const runners = vocabulary<{ kind: 'baton'; token: Token }, 'runner'>();
const rules = rulebook({ mayWrite: (token: Token, seen: Token) => token >= seen });

const client = role<boolean>({
  initial: () => false,
  actions: { acquire: (waits) => !waits && step(true, send('lock', { kind: 'acquire' })) },
  on: {
    granted: (waits, { token }) => waits && step(false, send('storage', { kind: 'write', token })),
  },
});
const lock = role<{ last: Token }>({
  initial: () => ({ last: Token.first }),
  on: {
    acquire: ({ last }, { from }) =>
      step({ last: last.next }, send(from, { kind: 'granted', token: last.next })),
  },
});
const storage = role<{ seen: Token }>({
  initial: () => ({ seen: Token.none }),
  on: { write: ({ seen }, { token }) => rules.mayWrite(token, seen) && step({ seen: token }) },
});
const roles = () => ({
  client: { count: 2, symmetric: true, role: client },
  lock: { count: 1, role: lock },
  storage: { count: 1, role: storage },
});

const tokens = spec(protocol({ name: 'tokens', rules, roles }), {
  about: 'a lock whose tokens are rising numbers',
  rising: { token: 3 },
  bounds: { inFlight: messagesInFlight(2) },
  properties: [
    stepInvariant(
      'tokens never fall',
      eachStep('storage', (before, after) => after.seen >= before.seen),
    ),
  ],
  variants: { 'no-fence': { set: { mayWrite: true }, violates: 'tokens never fall' } },
});

const ANY = ['--set', 'network=any', '--set', 'rising=false'];

test('rising numbers hold up to the highest one', async () => {
  const { code, text } = await checkCommand(tokens, ...ANY);
  expect(text).toContain('tokenSpread ≤ 3');
  expect(text).toContain('executions in which no token is higher than 3');
  expect(code).toBe(0);
});

test('a planted bug is found, and its trace replays', async () => {
  const { text, files } = await checkCommand(tokens, ...ANY, '--variant', 'no-fence');
  expect(text).toContain('VIOLATED');
  expect(
    (await run(['replay', 'counterexamples/tokens/set/no-fence.json'], [tokens], { files })).code,
  ).toBe(0);
});

test('the reference semantics has the same limit on a number that is never sent', () => {
  const runner = runners.role<Token>({
    initial: () => Token.first,
    actions: { run: (own) => runners.step(own.next) },
  });
  const model = runners.protocol({
    name: 'alone',
    roles: () => ({ runner: { count: 1, role: runner } }),
  });
  const alone = spec(model, { about: 'a local number', rising: { token: 3 }, properties: [] });
  const scope = configure(alone, { set: { network: 'any', rising: false } });
  const system = transitionSystemOf(scope);
  const states = [system.initial[0]!];
  while (states.length < 5) states.push(system.successors(states.at(-1)!)[0]!.target);
  const exceeded = states.map((state) => exceededBound(scope, state, system.view(state))?.name);
  expect(exceeded).toEqual([undefined, undefined, undefined, undefined, 'tokenSpread']);
});

test('Holds does not set rising=false by itself', async () => {
  const { code, text } = await checkCommand(tokens, '--set', 'network=any');
  expect(text).toContain('Set rising=false');
  expect(code).toBe(2);
});

test('the highest number also limits messages, and no lower one is pruned', async () => {
  const runner = runners.role<number>({
    initial: () => runners.step(0, runners.send('runner', { kind: 'baton', token: Token.first })),
    on: {
      baton: (_, { token }) =>
        runners.step(
          [
            Token.first,
            Token.first.next,
            Token.first.next.next,
            Token.first.next.next.next,
          ].findIndex((one) => one >= token),
          runners.send('runner', { kind: 'baton', token: token.next }),
        ),
    },
  });
  const model = runners.protocol({
    name: 'relay',
    roles: () => ({ runner: { count: 1, role: runner } }),
  });
  const relay = spec(model, {
    about: 'a rising number that no process stores',
    rising: { token: 3 },
    properties: [
      invariant('4 is never sent', ({ runner }) => runner.every((seen) => seen >= 0 && seen < 3)),
      reachable(
        '3 is sent',
        some('runner', (seen) => seen === 2),
      ),
    ],
  });
  const { out } = await checkCommand(relay, ...ANY, '--max-states', '100', '--format', 'json');
  expect(JSON.parse(out)).toMatchObject({
    // The step that sends 4 is the first that is pruned.
    properties: [
      { status: 'violated', exceeds: 'tokenSpread ≤ 3', trace: { steps: { length: 4 } } },
      { status: 'reached' },
    ],
  });
});
