// A crash resets volatile fields to their initial values. No view may present that as something that the process does.

import { expect, test } from 'vitest';
import {
  because,
  each,
  eachPair,
  eachStep,
  invariant,
  spec,
  stepInvariant,
  vocabulary,
} from '../../../../checker/index.ts';
import { canonicalJson } from '../../../../checker/language/values/canonical.ts';
import { resetsOf } from '../../../../checker/language/values/describe-crash.ts';
import { checkCommand } from '../../../unit/commands/cli/fake-io.ts';
import { successor } from './crash-promotes-to-leader.ts';

test('no text, diagram or graph has an arrow to leader', async () => {
  const { text, files } = await checkCommand(successor, '--output=mermaid=trace.mmd');
  expect(text).toContain('crashes: resets role to its initial value (leader), voted true → false');
  expect(text).not.toContain('(down)');
  const views = [...files].filter(([path]) => /\.(svg|dot|mmd)$/.test(path));
  expect(views).toHaveLength(3);
  for (const [, view] of views) {
    expect(view).toContain('resets role');
    expect(view).not.toContain('→ leader');
  }
});

test.each([
  [
    'a record',
    { at: 'b', n: 2 },
    { at: 'a', n: 1 },
    ['at to its initial value (a)', 'n to its initial value (1)'],
  ],
  ['a single value', 'busy', 'idle', ['the state to its initial value (idle)']],
  [
    'a nested field',
    { x: { has: false } },
    { x: { has: true } },
    ['x to its initial value ({has true})'],
  ],
  ['a long value', { x: '' }, { x: 'a'.repeat(31) }, ['x to its initial value']],
  [
    'empty values',
    { a: 1, b: [1], c: { d: 'x' }, e: 1 },
    { a: 0, b: [], c: { d: '' }, e: null },
    [],
  ],
  ['an unchanged value', 'idle', 'idle', []],
])('the resets of %s', (_, before, after, expected) => {
  const resets = resetsOf(canonicalJson(before), canonicalJson(after));
  expect(resets.map(({ text }) => text)).toEqual(expected.map((text) => `resets ${text}`));
});

const { role, protocol, step } = vocabulary<never, 'node'>();
const node = role({
  initial: () => ({ role: 'leader', term: 1, log: 1 }),
  durable: ['term', 'log'],
  actions: {
    resign: (me) => me.role === 'leader' && me.term === 1 && step({ ...me, role: 'follower' }),
    follow: (me) => me.role === 'follower' && me.term === 1 && step({ ...me, term: 2, log: 2 }),
  },
});
const model = protocol({ name: 'nodes', roles: () => ({ node: { count: 2, role: node } }) });
const isSound = ({ role, term }: { role: string; term: number }) => role !== 'leader' || term === 1;
const resigning = spec(model, {
  about: 'a leader resigns',
  faults: { crash: 1, tornWrite: 1 },
  properties: [
    invariant(
      'single',
      each('node', (me) => isSound(me) || because('it leads again')),
    ),
    invariant(
      'pairwise',
      eachPair('node', (me) => isSound(me) || because('one leads again')),
    ),
    stepInvariant(
      'stepwise',
      eachStep('node', (_, after) => after.term === after.log),
    ),
  ],
});

test.each([
  ['single', 'node-1 (down): it leads again'],
  ['pairwise', 'node-1 (down) and node-2: one leads again'],
  ['stepwise', 'node-1 (down): resets role to its initial value (leader), log 1 → 2'],
])('a %s reason marks the process, and a torn write is no reset', async (property, reason) => {
  const { text } = await checkCommand(resigning, `--property=${property}`);
  expect(text).toContain(reason);
  expect(text).toMatch(/written: (term|log) 1 → 2/);
  expect(text).not.toMatch(/resets (term|log)/);
});
