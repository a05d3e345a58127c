import { expect, test } from 'vitest';
import { atMost, each, invariant, spec, vocabulary } from '../../../../checker/index.ts';
import { run } from './fake-io.ts';

const { role, protocol, step } = vocabulary<never, 'node'>();
const node = role({ initial: () => 0, actions: { count: (n) => step(n + 1) } });

const counter = spec(
  protocol({ name: 'counter', roles: () => ({ node: { count: 1, role: node } }) }),
  {
    about: 'a counter',
    bounds: { most: atMost(1, 'node', (n) => n) },
    properties: [
      invariant(
        'it stays below 5',
        each('node', (n) => n < 5),
      ),
    ],
    scopes: { small: {}, large: { most: 3 } },
  },
);

async function finishedLines(isTerminal: boolean, ...options: string[]) {
  const { err } = await run(['check', 'counter', ...options], [counter], { isTerminal });
  return err.match(/scope \d.*finished.*(?= in )/g) ?? [];
}

test('a terminal keeps a line for each finished scope', async () => {
  expect(await finishedLines(true)).toEqual([
    'scope 1 of 2: small  finished: 2 states',
    'scope 2 of 2: large  finished: 4 states',
  ]);
});

test('a scope that a limit cuts short has not finished', async () => {
  expect(await finishedLines(true, '--max-states=3')).toEqual([
    'scope 1 of 2: small  finished: 2 states',
  ]);
});

test('a pipe and a single scope get no such line', async () => {
  expect(await finishedLines(false)).toEqual([]);
  expect(await finishedLines(true, '--scope=large')).toEqual([]);
});
