import { describe, expect, test } from 'vitest';
import { check } from '../../../checker/commands/library/check.ts';
import {
  choice,
  each,
  eachPair,
  integer,
  invariant,
  rulebook,
  type Spec,
  spec,
  vocabulary,
} from '../../../checker/index.ts';
import { checkConfiguration } from '../../../checker/search/check.ts';
import type { Diagnostic } from '../../../checker/search/engine/diagnostic.ts';
import { run } from './cli/fake-io.ts';

const { role, protocol, step } = vocabulary<never, 'node'>();
const rules = rulebook({ mayCommit: (log: number) => log === 1 });
const node = role({
  initial: () => ({ log: 0, commit: 0, panics: false }),
  durable: 'everything',
  actions: {
    append: (me) => step({ ...me, log: 1 }),
    commit: (me) => rules.mayCommit(me.log) && step({ ...me, commit: 1 }),
  },
  recover: (me) => step({ ...me, panics: me.commit > me.log }),
});
const model = protocol({
  name: 'boot',
  rules,
  parameters: { nodes: integer(1, { from: 1, to: 2 }) },
  roles: ({ nodes }) => ({ node: { count: nodes, role: node } }),
});

const bootWith = (mayCommit: boolean) =>
  spec(model, {
    about: 'a node can always boot',
    faults: { crash: 1, restart: 1 },
    properties: [
      invariant(
        'it boots',
        each('node', ({ panics }) => !panics),
      ),
    ],
    variants: { bug: { set: { mayCommit }, violates: 'it boots' } },
  });

const vacuousIn = async (checked: Spec, options = {}) =>
  (await check(checked, options)).diagnostics
    .filter(({ code }) => code === 'vacuous-property')
    .map(({ subject }) => subject);

test.each(['boot --details', '--all --update'])(
  'check %s finds no vacuity in a property that a variant violates',
  async (line) => {
    const { code, out } = await run(['check', ...line.split(' '), '--strict'], [bootWith(true)]);
    expect(out).not.toContain('vacuous');
    expect(code).toBe(0);
  },
);

test('a committed trace spares the search of the variant', async () => {
  const { files } = await run(['check', 'boot', '--variant', 'bug'], [bootWith(true)]);
  const searched: (string | undefined)[] = [];
  const check: typeof checkConfiguration = (configuration, options) => {
    searched.push(configuration.variant);
    return checkConfiguration(configuration, options);
  };
  const { code } = await run(['check', 'boot', '--strict'], [bootWith(true)], { files, check });
  expect([code, searched]).toEqual([0, [undefined]]);
});

test('the library finds none either', async () => {
  expect(await vacuousIn(bootWith(true))).toEqual([]);
});

test('a variant that does not violate the property leaves the warning', async () => {
  expect(await vacuousIn(bootWith(false))).toEqual(['it boots']);
  expect(await vacuousIn(bootWith(true), { set: { crash: 0 } })).toEqual(['it boots']);
});

test('a property that is never evaluated is vacuous despite its variant', async () => {
  const alone = spec(model, {
    about: 'there is no pair of nodes',
    properties: [
      invariant(
        'logs agree',
        eachPair('node', (a, b) => a.log === b.log),
      ),
    ],
    variants: { two: { set: { nodes: 2 }, violates: 'logs agree' } },
  });
  expect(await vacuousIn(alone)).toEqual(['logs agree']);
});

test('a variant excuses a property only in the scopes that were searched', async () => {
  const scoped = { ...bootWith(true), scopes: { calm: { crash: 0 }, crashing: {} } };
  expect(await vacuousIn(scoped)).toEqual([]);
  expect(await vacuousIn(scoped, { scope: 'crashing' })).toEqual([]);
  expect(await vacuousIn(scoped, { scope: 'calm' })).toEqual(['it boots']);
});

test.each([
  [{ crash: 1, restart: 1 }, []],
  [{}, ['it boots']],
])('a variant excuses nothing by its own settings, if the spec has %o', async (faults, vacuous) => {
  const checked = spec(model, {
    about: 'the variant brings its own faults',
    faults,
    properties: [
      invariant(
        'it boots',
        each('node', ({ panics }) => !panics),
      ),
    ],
    variants: { bug: { set: { mayCommit: true, crash: 2, restart: 2 }, violates: 'it boots' } },
  });
  expect(await vacuousIn(checked)).toEqual(vacuous);
});

describe('a handler that only the counterexample of a variant runs', () => {
  type Message = { kind: 'take' | 'peek' | 'isFree' | 'put' | 'clear' };
  const { role, protocol, step, send } = vocabulary<Message, 'store' | 'client'>();
  const store = role({
    initial: () => 0,
    on: {
      take: (owners) => owners === 0 && step(1),
      peek: (owners, { from }) => owners === 0 && step(owners, send(from, { kind: 'isFree' })),
      put: (owners) => step(owners + 1),
      clear: (owners) => step(owners - 1),
    },
  });
  const client = (kind: 'take' | 'peek') =>
    role<'idle' | 'asked'>({
      initial: () => 'idle',
      actions: { ask: (at) => at === 'idle' && step('asked', send('store', { kind })) },
      on: { isFree: (at) => step(at, send('store', { kind: 'put' })) },
    });
  const slot = protocol({
    name: 'slot',
    parameters: { request: choice('take', 'peek') },
    roles: ({ request }) => ({
      store: { count: 1, role: store },
      client: { count: 2, role: client(request) },
    }),
  });
  const specOf = (accept = {}) =>
    spec(slot, {
      about: 'a slot is taken in one request, or in two',
      properties: [
        invariant(
          'one owner',
          each('store', (owners) => owners <= 1),
        ),
      ],
      variants: { bug: { set: { request: 'peek' }, violates: 'one owner' } },
      accept,
    });
  const warningsOf = async (subject: Spec) => {
    const { out } = await run(['check', 'slot', '--format', 'json'], [subject]);
    const { diagnostics }: { diagnostics: Diagnostic[] } = JSON.parse(out);
    return diagnostics.flatMap(({ severity, subject }) => (severity === 'warning' ? subject : []));
  };

  test('gets no warning, unlike one that nothing runs', async () => {
    expect(await warningsOf(specOf())).toEqual(['receive clear']);
    const { diagnostics } = await check(specOf());
    const unused = diagnostics.filter(({ code }) => code === 'action-never-taken');
    expect(unused.map(({ subject }) => subject)).toEqual(['receive clear']);
  });

  test('may still be accepted', async () => {
    const accepting = specOf({ 'action-never-taken: receive put': 'only the variant sends it' });
    expect(await warningsOf(accepting)).toEqual(['receive clear']);
  });
});
