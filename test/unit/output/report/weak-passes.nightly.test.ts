import { expect, test } from 'vitest';
import type { Spec } from '../../../../checker/index.ts';
import { each, invariant, reachable, spec, vocabulary } from '../../../../checker/index.ts';
import { fencingSpec } from '../../../../specs/fencing.ts';
import { paxosSpec } from '../../../../specs/paxos.ts';
import { run } from '../../commands/cli/fake-io.ts';

async function check(subject: Spec, ...options: readonly string[]) {
  const { code, out } = await run(['check', subject.name, ...options], [subject]);
  return { code, text: out.replaceAll(/\s+/g, ' ') };
}

test('one scope names its pruning bound, and a requested fault that never happened', async () => {
  const { code, text } = await check(
    fencingSpec,
    '--scope=the holder is paused',
    '--set=diskLoss=1',
    '--strict',
  );
  expect(text).toMatch(/in flight pruned [\d,]+ steps.*\(--set inFlight=2\)/);
  expect(text).toMatch(/Also set crash=1,restart=1.*HOLDS .*diskLoss never happened/);
  expect(code).toBe(0);
});

test.each([
  ['2', 'true'],
  ['0', 'false'],
  ['true', undefined],
])('a rule that is set to %s is explained as always %s', async (value, meaning) => {
  const { text } = await check(
    paxosSpec,
    '--scope=four acceptors',
    `--set=acceptors=1,isQuorum=${value}`,
  );
  expect(/boolean, \w+ means always (\w+)/.exec(text)?.[1]).toBe(meaning);
});

test('a note that other scopes may refute says so', async () => {
  const { text } = await check(paxosSpec, '--scope=four acceptors', '--set=acceptors=1');
  expect(text).toContain('! In this scope (others may differ): A onePer');
  expect(text).not.toContain('pruned');
});

const { role, protocol, step, send } = vocabulary<{ kind: 'write' }, 'client' | 'store'>();
const client = role({ initial: () => step(0, send('store', { kind: 'write' })) });
const store = role<{ token: number; tokn?: number }>({
  initial: () => ({ token: 0 }),
  on: { write: ({ tokn }) => step({ token: tokn === 0 ? 2 : 1 }) },
});
const roles = () => ({ client: { count: 1, role: client }, store: { count: 1, role: store } });
const misspelt = spec(protocol({ name: 'store', roles }), {
  about: 'misspells a field',
  properties: [
    invariant(
      'small',
      each('store', ({ token }) => token < 3),
    ),
    invariant('quiet', (_, { inFlight }) => inFlight.size < 2),
    reachable(
      'written',
      each('store', ({ token }) => token === 2),
    ),
  ],
  scopes: { calm: {}, any: { network: 'any' } },
});

test('one scope shows the read of a missing field like a warning, but passes --strict', async () => {
  const { code, text } = await check(misspelt, '--scope=calm', '--strict');
  expect(text).toMatch(
    /! \S+ \[unknown-field: .*Did you mean token.*HOLDS .*a missing field is read/,
  );
  expect(code).toBe(0);
});

test.each(['calm', 'any'])(
  'the headline says that the scope %s reaches no witness',
  async (scope) => {
    expect((await check(misspelt, `--scope=${scope}`, '--property=small')).text).toMatch(
      /HOLDS .*no witness reached/,
    );
  },
);

test('the checklist marks the properties that were not checked under any network', async () => {
  expect((await check(misspelt)).text).toMatch(
    /small .*\* . quiet .*\* Not checked with unlimited faults/,
  );
});

test('a shortened checklist starts with the labelled properties, and keeps the marked ones', async () => {
  const safety = misspelt.properties.slice(0, 2);
  const many = Array.from({ length: 30 }, (_, index) => ({ ...safety[0]!, name: `p${index}` }));
  const { text } = await check({
    ...misspelt,
    properties: [...many, ...safety],
    labels: { p29: 'Last' },
  });
  expect(text).toMatch(/field ✓ Last: p29 ✓ p0 .*\* . quiet .*✓ \d+ more properties/);
});

test('a checklist that is still too long counts the marked properties too, in the same line', async () => {
  const [small, quiet] = misspelt.properties;
  const marked = Array.from({ length: 30 }, (_, index) => ({ ...quiet!, name: `q${index}` }));
  const { text } = await check({
    ...misspelt,
    properties: [small!, ...marked, { ...small!, name: 'last' }],
  });
  expect(text).toMatch(/✓ small \* ✓ q0 ✓ 30 more properties \(29 with \*\).*\* Not checked with/);
});
