import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import {
  atMost,
  atMostOverall,
  behaviour,
  integer,
  invariant,
  messagesInFlight,
  type Spec,
  spec,
  system,
  vocabulary,
} from '../../../../checker/index.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../checker/search/check.ts';
import type { SearchOptions } from '../../../../checker/search/engine/result.ts';
import { searching } from '../../../oracles/reference/agreement.ts';
import { checkCommand } from '../../commands/cli/fake-io.ts';

const { role, protocol, step, send, sendAll } = vocabulary<
  { kind: 'put' | 'ack' | 'commit' },
  'writer' | 'replica'
>();

/** With n replicas, a write sends n messages. A commit sends n more after two acknowledgements, which makes at least 2n - 2. */
const model = protocol({
  name: 'two-acks',
  parameters: { replicas: integer(3, { from: 3, to: 5 }), commits: false },
  roles: ({ replicas, commits }) => ({
    writer: {
      count: 1,
      role: role({
        initial: () => ({ writes: 0, acks: 0 }),
        actions: {
          write: (me, { all }) =>
            me.writes === 0 && step({ ...me, writes: 1 }, sendAll(all('replica'), { kind: 'put' })),
        },
        on: {
          ack: (me, _, { all }) =>
            step(
              { ...me, acks: me.acks + 1 },
              commits && me.acks === 1 && sendAll(all('replica'), { kind: 'commit' }),
            ),
        },
      }),
    },
    replica: {
      count: replicas,
      symmetric: true,
      role: role({
        initial: () => false,
        on: { put: (_, { from }) => step(true, send(from, { kind: 'ack' })) },
      }),
    },
  }),
});

const twoAcks: Spec = spec(model, {
  about: 'a write is complete after two acknowledgements',
  bounds: { inFlight: messagesInFlight(3), maxWrites: atMost(1, 'writer', ({ writes }) => writes) },
  scopes: { three: {}, five: { replicas: 5 } },
  properties: [
    invariant(
      'half have a complete write',
      ({ writer, replica }) =>
        writer.every(({ acks }) => acks < 2) || 2 * replica.count(Boolean) >= replica.size,
    ),
  ],
});

const WRITE = { role: 'writer', action: 'write' };
const COMMIT = { role: 'writer', action: 'receive ack', message: 'commit' };

test.each([
  [{}, undefined],
  [{ replicas: 5 }, { limit: 3, needed: 5, steps: [WRITE] }],
  [{ replicas: 5, maxWrites: 0 }, undefined],
  [{ commits: true }, { limit: 3, needed: 4, steps: [COMMIT] }],
  [{ commits: true, inFlight: 4 }, undefined],
  [{ commits: true, loss: 1 }, undefined],
  [
    { commits: true, replicas: 4, inFlight: 4, loss: 1 },
    { limit: 4, needed: 5, steps: [COMMIT] },
  ],
])('every complete search finds the same blocking with %o', async (set, expected) => {
  const disk = { folder: mkdtempSync(join(tmpdir(), 'blocked-')), interval: 0 };
  onTestFinished(() => rmSync(disk.folder, { recursive: true }));
  // The second search on disk resumes from the last checkpoint of the first.
  const searches: Partial<SearchOptions>[] = [
    { symmetry: true },
    { strategy: 'dfs' },
    { engine: 'reference' },
    { disk },
    { disk },
  ];
  for (const options of searches) {
    const { complete, blocked } = await checkConfiguration(
      configure(twoAcks, { set }),
      searching('bfs', options),
    );
    expect([complete, blocked]).toEqual([true, expected && { bound: 'inFlight', ...expected }]);
  }
});

test('a blocked scope is UNTESTED, and the suggested setting finds its bug', async () => {
  const { text, code } = await checkCommand(twoAcks, '--strict');
  expect(text).toContain(
    `[blocked-scope: five] In scope 'five', the bound inFlight ≤ 3 prunes every "write" of role writer.`,
  );
  expect(text).toContain('five (blocked)');
  expect(text).toContain('try --set inFlight=5');
  expect(code).toBe(1);
  expect((await check(twoAcks)).verdict).toBe('UNTESTED');
  expect((await check(twoAcks, { set: { inFlight: 5 } })).verdict).toBe('VIOLATED');
});

test.each([
  '--scope five',
  '--set replicas=5',
  '--set commits=true',
  '--set maxWrites=0,crash=1,restart=1',
  '--set maxWrites=0,network=any',
])('check %s is untested', async (line) => {
  const { text, code } = await checkCommand(twoAcks, ...line.split(' '));
  expect(text).toContain('UNTESTED');
  expect(text).not.toContain('✓');
  expect(code).toBe(1);
});

test('a spec can accept blocked scopes, but that does not excuse a check without any step', async () => {
  const accepting = { ...twoAcks, accept: { 'blocked-scope': 'intended' } };
  expect((await checkCommand(accepting, '--strict')).code).toBe(0);
  expect((await check(accepting, { set: { commits: true } })).verdict).toBe('HOLDS');
  expect((await check(accepting, { scope: 'five' })).verdict).toBe('UNTESTED');
});

test('a state-machine model whose bound prunes every step is untested', async () => {
  const counter = spec(
    system({
      name: 'counter',
      define: () => behaviour({ n: 0 }, { add: ({ n }) => ({ n: n + 1 }) }),
    }),
    {
      about: 'a counter',
      bounds: { max: atMostOverall(0, ({ n }) => n) },
      properties: [invariant('small', ({ n }) => n < 3)],
    },
  );
  expect((await check(counter)).verdict).toBe('UNTESTED');
  expect((await check(counter, { set: { max: 1 } })).verdict).toBe('HOLDS');
});

test('neither an unfinished search nor a variant is blocked', async () => {
  const set = { commits: true };
  const variants = {
    bug: { set, replaces: {}, lostFields: {}, violates: 'half have a complete write' },
  };
  const variant = await checkConfiguration(
    configure({ ...twoAcks, variants }, { variant: 'bug' }),
    searching('bfs'),
  );
  expect([variant.complete, variant.blocked]).toEqual([true, undefined]);
  const options = searching('bfs', { engine: 'reference', limits: { states: variant.states - 1 } });
  const unfinished = await checkConfiguration(configure(twoAcks, { set }), options);
  expect([unfinished.complete, unfinished.blocked]).toEqual([false, undefined]);
});

test('a sweep marks the blocked scopes', async () => {
  const { text } = await checkCommand(twoAcks, '--sweep', 'inFlight=2..3');
  expect(text).toContain(
    "2 untested 2 'three' is blocked by inFlight, 'five' is blocked by inFlight",
  );
  expect(text).toMatch(/3 untested \d+ 'five' is blocked by inFlight/);
});

test('--for counts a larger size only with a bound that does not block it', async () => {
  const committing = {
    ...twoAcks,
    properties: [],
    scopes: { three: { commits: true, inFlight: 5 } },
  };
  const { out } = await checkCommand(committing, '--for', '60s', '--format', 'json');
  expect(JSON.parse(out).beyond.scopes[0].settings[0]).toMatchObject({
    setting: 'replicas',
    to: 5,
    with: { inFlight: 8 },
  });
});

test.each(['fast', 'reference'] as const)(
  'the %s engine applies the tightest of several bounds on messages',
  async (engine) => {
    const search = (first: number) => {
      const bounded = spec(model, {
        about: 'two bounds',
        bounds: { first: messagesInFlight(first), second: messagesInFlight(2) },
        properties: [invariant('true', () => true)],
      });
      return checkConfiguration(configure(bounded, {}), { ...searching('bfs'), engine });
    };
    // The only first step sends three messages.
    expect(await search(9)).toMatchObject({ states: 1, blocked: { bound: 'second' } });
    expect(await search(1)).toMatchObject({ states: 1, blocked: { bound: 'first' } });
  },
);
