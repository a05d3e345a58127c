import { Set } from 'immutable';
import { describe, expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import {
  action,
  behaviour,
  each,
  eachChoice,
  eventually,
  invariant,
  oneOf,
  type ProcessId,
  type Rising,
  rising,
  type Spec,
  spec,
  strong,
  system,
  vocabulary,
  weak,
} from '../../../../checker/index.ts';
import type { Fairness } from '../../../../checker/language/property/fairness.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../checker/search/check.ts';
import { traceOf } from '../../../../checker/search/trace/build-trace.ts';
import { replayTrace } from '../../../../checker/search/trace/replay.ts';
import { searching } from '../../../oracles/reference/agreement.ts';

const { role, mutableRole, protocol, step, send, start } = vocabulary<
  { kind: 'copy' },
  'leader' | 'follower',
  'beat'
>();

const copy = (to: ProcessId) => send(to, { kind: 'copy' });
const follower = role({ initial: () => ({ has: false }), on: { copy: () => step({ has: true }) } });

function replication<Local>(
  leader: ReturnType<typeof role<Local>>,
  fairness: Fairness,
  options = {},
): Spec {
  const roles = () => ({
    leader: { count: 1, role: leader },
    follower: { count: 2, role: follower, symmetric: true },
  });
  return spec(protocol({ name: 'replication', roles }), {
    about: 'a leader resends to one follower at a time',
    equalMessages: 'merged',
    properties: [
      eventually(
        'each has a copy',
        each('follower', ({ has }) => has),
        { fairness },
      ),
      invariant('there are two followers', ({ follower }) => follower.size === 2),
    ],
    ...options,
  });
}

const leaderLabelling = (label: (to: ProcessId) => unknown) =>
  role({
    initial: () => 'ready',
    actions: {
      replicate: (me, { all }) =>
        all('follower').map((to) => step(me, copy(to)).withChoice(label(to))),
    },
  });

const labelled = leaderLabelling((to) => to);
const unlabelled = leaderLabelling(() => undefined);
const AS_A_WHOLE = strong('replicate', 'deliver');
const FOR_EACH = weak(eachChoice('replicate'), 'deliver');

/** The result of the first property, with its trace, which must replay. */
async function resultOf(one: Spec) {
  const configuration = configure(one);
  const result = (await checkConfiguration(configuration, searching('bfs'))).properties[0]!;
  const trace =
    result.path && traceOf(configuration, result.path, { ...result, reason: result.reason! });
  if (trace) expect(replayTrace(trace, configuration)).toEqual({ verdict: 'confirmed', trace });
  return { ...result, trace };
}

const statusOf = async (one: Spec) => (await resultOf(one)).status;

test.each([
  ['the action', AS_A_WHOLE, 'violated'],
  ['each choice', FOR_EACH, 'holds'],
  ['each choice of one role', weak(eachChoice(action('replicate', 'leader')), 'deliver'), 'holds'],
])('fairness to %s', async (_, fairness, status) => {
  expect(await statusOf(replication(labelled, fairness))).toBe(status);
});

test('eachChoice is rejected inside oneOf, where it would have no effect', async () => {
  const fairness = weak(oneOf('deliver', oneOf(eachChoice('replicate'))));
  await expect(statusOf(replication(labelled, fairness))).rejects.toThrow(
    'eachChoice has no effect on "replicate" inside oneOf',
  );
});

test('a counterexample names the starved alternative, with or without labels', async () => {
  expect((await resultOf(replication(labelled, AS_A_WHOLE))).fairness).toMatchInlineSnapshot(`
    [
      "leader repeats replicate",
      "deliveries of copy repeat",
      "in replicate, leader could always choose follower-1, but never does (to rule that out, assume strong(eachChoice('replicate')))",
    ]
  `);
  expect(
    (await resultOf(replication(unlabelled, AS_A_WHOLE))).fairness?.at(-1),
  ).toMatchInlineSnapshot(
    `"in replicate, leader could always send to follower-1, but never does (to rule that out, label the steps with withChoice, and assume strong(eachChoice('replicate')))"`,
  );
});

test('a lasso that starves a choice does not replay under eachChoice', async () => {
  const { trace } = await resultOf(replication(labelled, AS_A_WHOLE));
  expect(replayTrace(trace!, configure(replication(labelled, FOR_EACH)))).toMatchInlineSnapshot(`
    {
      "differences": [
        "the execution is not fair: weak fairness of each choice of replicate: enabled and NEVER TAKEN (leader choosing follower-1)",
      ],
      "location": "property",
      "verdict": "differs",
    }
  `);
});

test('a lasso that takes every choice names none as starved', async () => {
  const lossy = replication(labelled, FOR_EACH, { faults: { loss: 'unlimited' } });
  const never = { properties: [eventually('it ends', () => false, { fairness: FOR_EACH })] };
  expect(await statusOf(lossy)).toBe('violated');
  expect((await resultOf(replication(labelled, FOR_EACH, never))).fairness).toMatchInlineSnapshot(`
    [
      "replicate repeats with leader choosing follower-1 and leader choosing follower-2",
      "deliveries of copy repeat",
    ]
  `);
});

test('a mutable role is fair to each value of choose', async () => {
  const leader = mutableRole({
    initial: () => ({}),
    actions: {
      replicate(_, { all, choose, send }) {
        send(choose(all('follower')), { kind: 'copy' });
      },
    },
  });
  expect(await statusOf(replication(leader, AS_A_WHOLE))).toBe('violated');
  expect(await statusOf(replication(leader, FOR_EACH))).toBe('holds');
});

test.each([
  [weak, 'violated'],
  [strong, 'holds'],
])('the choices of a timer need strong fairness (%#)', async (strength, status) => {
  const leader = role({
    initial: () => 'ready',
    initialTimers: { beat: 1 },
    timers: {
      beat: (me, { all }) =>
        all('follower').map((to) => step(me, copy(to), start('beat', 1)).withChoice(to)),
    },
  });
  const fairness = strength(eachChoice('timer beat'), 'tick', 'deliver');
  expect(await statusOf(replication(leader, fairness))).toBe(status);
});

test('a scope that skips liveness still uses symmetry', async () => {
  const scopes = { plain: {}, any: { network: 'any' } };
  const { outcome } = await check(replication(labelled, FOR_EACH, { scopes }));
  expect(outcome).toBe('holds');
});

describe('with rising numbers', () => {
  const options = { rising: { round: 0 } };
  const leaderWith = (label: (round: Rising<'round'>, leaps: boolean) => unknown) =>
    role({
      initial: () => ({ round: rising('round').first }),
      actions: {
        replicate: ({ round }) => [
          step({ round: round.next }).withChoice(label(round, false)),
          step({ round: round.next.next }).withChoice(label(round, true)),
        ],
      },
    });

  test('a lasso takes both of two choices that differ only in how far they rise', async () => {
    const { trace } = await resultOf(
      replication(
        leaderWith((_, leaps) => leaps),
        FOR_EACH,
        options,
      ),
    );
    expect(trace?.steps.map(({ choice }) => choice)).toEqual([false, true]);
  });

  test('a choice may rise only if fairness does not depend on it', async () => {
    const leader = leaderWith((round) => round);
    expect(await statusOf(replication(leader, AS_A_WHOLE, options))).toBe('violated');
    await expect(
      resultOf(replication(leader, FOR_EACH, options)),
    ).rejects.toThrowErrorMatchingInlineSnapshot(`
      [ModelError: replication: action "replicate" of role leader depends on the absolute values of the rising numbers of round, but may use only their differences.
        input: leader in {round 0}
        result: {round 1}, choice 0 or {round 2}, choice 0
        with every round 1 higher: leader in {round 1}
        result: {round 2}, choice 1 or {round 3}, choice 1
      eachChoice needs choices that stay the same while numbers rise, such as the id of a peer.]
    `);
  });
});

test('a choice may depend on the order of a Set only if fairness does not depend on it', async () => {
  const leader = role({
    initial: ({ all }) => Set(all('follower')),
    actions: {
      replicate: (ids) => ids.toArray().map((to, index) => step(ids, copy(to)).withChoice(index)),
    },
  });
  expect(await statusOf(replication(leader, AS_A_WHOLE))).toBe('violated');
  await expect(resultOf(replication(leader, FOR_EACH))).rejects.toThrowErrorMatchingInlineSnapshot(`
    [ModelError: replication: action "replicate" of role leader returned different results for the same input.
      input: {follower-1, follower-2}
      one result: {follower-1, follower-2}, follower-1 ← {kind copy}, choice 0 or {follower-1, follower-2}, follower-2 ← {kind copy}, choice 1
      another: {follower-1, follower-2}, follower-1 ← {kind copy}, choice 1 or {follower-1, follower-2}, follower-2 ← {kind copy}, choice 0
    Equal sets, maps and objects may iterate in different orders. If the real system has a fixed order, sort the items that you read from them, or use a List, an OrderedSet or an OrderedMap. If it may use any order, return one alternative for each, with allOrders. In a mutable role, remove unordered.
    Process ids cannot be sorted. To choose between processes, see "Breaking ties by process id" in docs/how-to/recipes-for-protocols.md.]
  `);
});

const coin = spec(
  system({
    name: 'coin',
    define: () => behaviour({ side: 0 }, { toss: () => [{ side: 1 }, { side: 2 }] }),
  }),
  {
    about: 'a state machine',
    properties: [
      eventually('heads', ({ side }) => side === 1, { fairness: weak(eachChoice('toss')) }),
    ],
  },
);

test.each([
  [
    'action "replicate" of role leader returned several steps without a choice',
    replication(unlabelled, FOR_EACH),
  ],
  ['eachChoice does not apply to "crash"', replication(labelled, weak(eachChoice('crash')))],
  ['replicat"', replication(labelled, weak(eachChoice('replicat')))],
  ['eachChoice applies only to the roles of a protocol', coin],
])('a misuse is rejected: %s', (message, one) => expect(resultOf(one)).rejects.toThrow(message));
