import { expect, test } from 'vitest';
import { behaviour, integer, invariant, spec, system } from '../../../../checker/index.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { raftSpec } from '../../../../specs/raft.ts';
import { run } from './fake-io.ts';

const stairs = system({
  name: 'stairs',
  parameters: { top: integer(1, { from: 1, to: 9 }) },
  define: ({ top }) =>
    behaviour<{ readonly at: number }>({ at: 0 }, { up: ({ at }) => at < top && { at: at + 1 } }),
});

const stairsSpec = (deepScopes: readonly string[]) =>
  spec(stairs, {
    about: 'a violation in one scope alone',
    properties: [invariant('stays low', ({ at }) => at < 4)],
    scopes: { low: {}, 'deep water': { top: 2 }, deep: { top: 3 }, tower: { top: 5 } },
    deepScopes,
  });

const check = (line: string) => run(`check ${line}`.split(' '), [stairsSpec(['tower'])]);

test('a check leaves out the listed scopes and the one named deep, and says so', async () => {
  const { code, out } = await check('stairs');
  expect(code).toBe(0);
  expect(out).toContain('Skipped: 2 deep scopes (--all).');
  expect(JSON.parse((await check('stairs --format json')).out)).toMatchObject({
    scopes: [{ name: 'low' }, { name: 'deep water' }],
    omittedScopes: ['deep', 'tower'],
  });
});

test('--scope and --all search a deep scope', async () => {
  const chosen = await check('stairs --scope tower');
  expect(chosen.code).toBe(1);
  expect(chosen.out).not.toContain('left out');
  expect((await check('--all')).out).toContain(
    'To reproduce: npm run check stairs -- --scope tower',
  );
});

test('deepScopes must name scopes, and leave one', () => {
  expect(() => stairsSpec(['towr'])).toThrow(
    'stairs: deepScopes: There is no scope named "towr". Did you mean tower?',
  );
  expect(() => stairsSpec(['low', 'deep water', 'tower'])).toThrow(
    'stairs: deepScopes leaves no scope for an ordinary check.',
  );
});

// Two of them are default scopes of earlier releases, and confirm nothing.
const confirmingScopes = raftSpec.deepScopes.filter(
  (scope) =>
    raftSpec.scopes[scope]?.['network'] !== 'any' &&
    !scope.endsWith('figure 8') &&
    scope !== 'different commands',
);

test.each(confirmingScopes)("one of Raft's default scopes covers '%s'", (scope) => {
  const { parameters } = configure(raftSpec, { scope });
  const covering = configure(raftSpec, {
    scope: parameters['servers'] === 4 ? 'four servers' : 'any network',
  }).parameters;
  expect(parameters['servers']).toBe(covering['servers']);
  // Heartbeats only add steps.
  expect([false, covering['heartbeats']]).toContain(parameters['heartbeats']);
  for (const name of ['commands', 'maxTerm', 'maxLog'])
    expect(parameters[name]).toBeLessThanOrEqual(Number(covering[name]));
});
