/** Mistakes in a first draft, as the command reports them. */

import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import { folder, programOf, started } from '../../unit/commands/cli/started.ts';

/** The role is on line 4, and the fields of the spec are on line 6. */
function checked(role: string, fields: string, ...flags: readonly string[]) {
  const file = programOf(
    `import { atMost, rising, spec, vocabulary } from '${resolve('checker/index.ts')}';
    const Term = rising('term');
    const { role, protocol, step } = vocabulary();
    const node = role({ ${role} });
    const model = protocol({ name: 'draft', roles: () => ({ node: { count: 2, role: node, symmetric: true } }) });
    export const s = spec(model, { about: 'a draft', ${fields} });`,
    'draft',
  );
  return started([file, '--workers', '1', ...flags], 'check', {}, folder);
}

const FSYNC = `initial: () => ({ log: [], disk: [] }), actions: {
  write: (me) => step({ ...me, log: [1] }),
  fsync: (me) => me.disk !== me.log && step({ ...me, disk: me.log }) }`;

test('arrays that are compared by identity', async () => {
  const { code, err } = await checked(FSYNC, 'properties: []');
  expect(err).toMatchInlineSnapshot(`
    "draft: action "fsync" of role node returned different results for the same input.
      at draft.ts:6
      input: {log [], disk []}
      one result: {log [], disk []}
      another: nothing
    Equal values are not always the same object. If they are plain arrays or objects, compare their contents, or replace them with a List or a Record. If they are Immutable.js values, compare them with equals instead of ===, and keep plain arrays and objects out of them, because equals, includes and indexOf compare those by identity.
    If the function changes a deep copy, make that copy with structuredClone. The copies of lodash's cloneDeep and Ramda's clone can hold equal parts as one object.
    "
  `);
  expect(code).toBe(2);
  const reference = await checked(FSYNC, 'properties: []', '--engine', 'reference');
  expect(reference.err).toContain('\n  at draft.ts:6\n');
  expect(reference.err).not.toContain('{"');
});

const STAND = `initial: () => ({ term: Term.first, stands: false }), actions: { stand: (me) => step({ term: me.term.next, stands: true }) }`;

test('a rising number that is not durable', async () => {
  const fields = 'rising: { term: 2 }, faults: { crash: 1 }, properties: []';
  const { code, err } = await checked(STAND, fields);
  expect(err).toMatchInlineSnapshot(`
    "draft: the post-crash state of role node depends on the absolute values of the rising numbers of term, but may use only their differences.
      at draft.ts:4
      input: node-1 in {term 0, stands false}
      result: {term 0, stands false}
      with every term 1 higher: node-1 in {term 1, stands false}
      result: {term 0, stands false}
    A crash resets term, but a rising number must not start again. If the real process stores it, add term to the role's \`durable\`. Otherwise the reset may be a bug, so check it without this reduction: --set rising=false.
    "
  `);
  expect(code).toBe(2);
});

test('a bound on a rising number', async () => {
  const bounds = `bounds: { last: atMost(2, 'node', ({ term }) => term) }`;
  const { err } = await checked(STAND, `rising: { term: 2 }, ${bounds}, properties: []`);
  expect(err).toMatch(/^draft: bound "last" depends .*\n {2}at draft.ts:6\n/);
});

test('an action that singles out a process', async () => {
  const role = `initial: () => ({ leader: null }), actions: { elect: (_, { all }) => step({ leader: all('node')[0] }) }`;
  const { out, err } = await checked(role, 'properties: []');
  expect(out + err).toMatch(/ at draft.ts:4\n +input: node-\d in \{leader none\}\n/);
});
