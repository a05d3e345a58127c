// A liveness violation comes from a complete search of one scope, which must not speak for the others.

import { expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import { eventually, invariant, reachable, spec, weak } from '../../../../checker/index.ts';
import { checkCommand } from '../../../unit/commands/cli/fake-io.ts';
import { pool } from './witness-of-another-scope.ts';

const SCOPES = { two: { size: 2 }, one: { size: 1 }, reconnects: { size: 1, reconnects: true } };

const poolIn = (...names: readonly (keyof typeof SCOPES)[]) =>
  spec(pool, {
    about: 'a pool of connections closes',
    scopes: Object.fromEntries(names.map((name) => [name, SCOPES[name]])),
    properties: [
      reachable('two are open', ({ open }) => open === 2),
      invariant('few are open', ({ open }) => open <= 2),
      invariant('few were opened', ({ opened }) => opened <= 2),
      eventually('it closes', ({ closed }) => closed, { fairness: weak('drop', 'close') }),
    ],
  });

test.each([
  [['two', 'reconnects'], 'reached', 'holds'],
  [['one', 'reconnects'], 'unreachable', 'holds'],
  [['reconnects', 'two'], 'undecided', 'undecided'],
  [['two', 'reconnects', 'one'], 'reached', 'undecided'],
] as const)(
  'in the scopes %j, the witness is %s and the invariants: %s',
  async (names, witness, safety) => {
    const { properties, unreached, diagnostics } = await check(poolIn(...names));
    expect(properties.map(({ status }) => status)).toEqual([witness, safety, safety, 'violated']);
    expect(unreached).toEqual(witness === 'unreachable' ? ['two are open'] : []);
    // `opened` never changes in the scope that is violated.
    expect(diagnostics.map(({ code }) => code)).not.toContain('vacuous-property');
  },
);

test.each([
  ['two', 'reconnects'],
  ['reconnects', 'two'],
] as const)('after the scopes %s and %s, every format has one failure', async (...names) => {
  const outputs = ['--output=junit=report.xml', '--output=github=annotations.txt'];
  const { text, files } = await checkCommand(poolIn(...names), ...outputs);
  expect(text).not.toMatch(/unreachable|not reached/);
  expect(files.get('annotations.txt')?.match(/::error/g)).toHaveLength(1);
  expect(files.get('report.xml')?.match(/<failure/g)).toHaveLength(1);
  expect(text.includes('✓ few are open')).toBe(names[0] === 'two');
});
