// A report says why the pair proof gave up, or was not tried.
import { List, OrderedSet, Set } from 'immutable';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import {
  atMost,
  atMostOverall,
  each,
  invariant,
  observe,
  type Property,
  remember,
  type Spec,
  spec,
  vocabulary,
} from '../../../../../checker/index.ts';
import type { ProtocolSubject } from '../../../../../checker/language/model/subject.ts';
import { tuning } from '../../../../../checker/search/covering/tuning.ts';
import { checkCommand } from '../../../commands/cli/fake-io.ts';

type Node = { readonly round: number; readonly x: number };
type Subject = ProtocolSubject<{ node: Node }, unknown>;
type Message = { readonly kind: 'ask' | 'yes'; readonly round: number };
const { role, protocol, step, send, sendAll } = vocabulary<Message, 'node'>();
type Role = Parameters<typeof role<Node>>[0];

// Without the shallow search, tiny protocols reach the proof.
const usual = { ...tuning };
beforeEach(() => void Object.assign(tuning, { shallow: 0 }));
afterEach(() => void Object.assign(tuning, usual));

/** A node enters a round and asks its peers, which reply in whatever round they are. */
const nodeWith = ({ actions, on, ...rest }: Partial<Role>) =>
  role<Node>({
    initial: () => ({ round: 0, x: 0 }),
    actions: {
      begin: (me, { peers }) =>
        step({ ...me, round: me.round + 1 }, sendAll(peers, { kind: 'ask', round: me.round + 1 })),
      ...actions,
    },
    on: {
      ask: (me, { from, round }) => step(me, send(from, { kind: 'yes', round })),
      yes: (me) => step({ ...me, x: 1 }),
      ...on,
    },
    ...rest,
  });

const ORDER_MATTERS =
  'its history may depend on the order of events, unlike the plain Sets of remember';

const poll = (changes: Partial<Role> = {}, count = 2) =>
  protocol({ name: 'poll', roles: () => ({ node: { count, role: nodeWith(changes) } }) });

const natural = invariant<Subject>(
  'natural',
  each('node', ({ x }) => x >= 0),
);
const maxRound = atMost<Subject, 'node'>(1, 'node', ({ round }) => round);

type Model = Parameters<typeof spec<Subject, unknown, string>>[0];
type Settings = Partial<Parameters<typeof spec<Subject, unknown, string>>[1]>;

const specOf = (model: Model, settings: Settings = {}): Spec =>
  spec<Subject, unknown, string>(model, {
    about: 'a poll',
    network: 'any',
    properties: [natural],
    bounds: { maxRound },
    ...settings,
  });

const json = async (one: Spec, ...options: string[]) =>
  JSON.parse((await checkCommand(one, '--format=json', ...options)).out);

const reasonFor = async (one: Spec, ...options: string[]): Promise<string> =>
  (await json(one, ...options)).whyNoProof;

test('a proof that succeeds needs no reason', async () => {
  const result = await json(specOf(poll()));
  expect(result).toMatchObject({ verdict: 'HOLDS', method: 'pair proof' });
  expect(result).not.toHaveProperty('whyNoProof');
});

const two = vocabulary<never, 'node' | 'idle'>();
const counting = two.role({
  initial: () => 0,
  actions: { count: (n) => n < 3 && two.step(n + 1) },
});
const roles = () => ({ node: { count: 2, role: counting }, idle: { count: 1, role: counting } });
const twoRoles = spec(two.protocol({ name: 'two-roles', roles }), {
  about: 'two roles',
  network: 'any',
  properties: [
    invariant(
      'natural',
      each('node', (n) => n >= 0),
    ),
  ],
});

describe('the proof is not tried', () => {
  const inOrder = remember(poll(), {
    facts: { rounds: OrderedSet<number>() },
    by: { node: (_, { round }) => ({ rounds: round }) },
  });
  const observed = observe(poll(), { initial: List<number>(), note: {}, record: (all) => all });
  const overall = atMostOverall<Subject>(2, ({ node }) => node.count(({ x }) => x > 0));
  const finite = poll({ actions: { begin: (me) => step({ ...me, round: 1 }) } });

  test.each([
    ['the protocol has more than one role (node and idle)', twoRoles],
    [ORDER_MATTERS, specOf(observed)],
    [ORDER_MATTERS, specOf(inOrder)],
    [
      'the bound "overall" reads whole states, unlike an atMost',
      specOf(poll(), { bounds: { maxRound, overall } }),
    ],
    ['no atMost bounds a round of the role node', specOf(finite, { bounds: {} })],
  ])('if %s', async (reason, one) => {
    expect(await reasonFor(one)).toBe(`The pair proof was not tried, because ${reason}.`);
  });

  test('if the short search suffices', async () => {
    tuning.shallow = usual.shallow;
    expect(await reasonFor(specOf(poll()))).toContain('a short search before it reached a verdict');
  });
});

const GAVE_UP = 'The pair proof gave up. With the round that maxRound bounds, ';
const changes = poll({ on: { ask: (me) => step({ ...me, x: 1 }) } });

describe('the proof gives up on the order of rounds', () => {
  const EARLY = 'the step "receive ask" receives a message of round 1 in round 0, and';
  const gossips = poll(
    { on: { ask: (me, { round }, { peers }) => step(me, sendAll(peers, { kind: 'yes', round })) } },
    3,
  );
  const repeats = poll({
    actions: {
      begin: (me) => step({ ...me, round: 1 }),
      nod: (me, { peers }) => step(me, sendAll(peers, { kind: 'yes', round: 0 })),
    },
  });

  test.each([
    [
      'the step "crash, restart" lowers the round from 1 to 0',
      specOf(poll(), { faults: { crash: 1, restart: 1 } }),
    ],
    [`${EARLY} changes the local state or a timer instead of only replying`, specOf(changes)],
    [`${EARLY} sends to another process instead of only replying`, specOf(gossips)],
    [
      'the step "nod" sends the message "yes" in round 1, and a process does more than reply to an equal message in round 0',
      specOf(repeats),
    ],
  ])('if %s', async (reason, one) => {
    expect(await reasonFor(one)).toBe(`${GAVE_UP}${reason}.`);
  });

  test('with a reason for each measure', async () => {
    const maxX = atMost<Subject, 'node'>(1, 'node', ({ x }) => 1 - x);
    expect(await reasonFor(specOf(changes, { bounds: { maxRound, maxX } }))).toMatch(
      /maxRound bounds, .*replying\. With the round that maxX bounds, .*lowers the round from 1 to 0\.$/,
    );
  });
});

describe('the proof gives up on its work', () => {
  const counter = (most: number) =>
    poll({ actions: { count: (me) => me.x < most && step({ ...me, x: me.x + 1 }) } }, 1);

  test('if a cell is too large', async () => {
    tuning.cellSize = 5;
    expect(await reasonFor(specOf(counter(9)))).toMatchInlineSnapshot(
      `"The pair proof gave up. With the round that maxRound bounds, a cell of round 0 is too large. It has 6 local states and 0 messages, and the most values are in node.x (6) and node.round (1)."`,
    );
  });

  test('if a cell takes too long', async () => {
    tuning.cellWork = 500;
    expect(await reasonFor(specOf(counter(9)))).toMatchInlineSnapshot(
      `"The pair proof gave up. With the round that maxRound bounds, a cell of round 0 takes more work than all earlier ones together. It has 4 local states and 0 messages, and the most values are in node.x (4) and node.round (1)."`,
    );
  });

  test('at the limit on states', async () => {
    expect(await reasonFor(specOf(poll()), '--max-states=1')).toContain('so raise --max-states.');
  });

  test('if the history keeps growing', async () => {
    const model = remember(counter(110), {
      facts: { counts: Set<number>() },
      by: { node: (before, { x }) => ({ counts: x > before.x && x }) },
    });
    expect(await reasonFor(specOf(model))).toMatchInlineSnapshot(
      `"The pair proof gave up. With the round that maxRound bounds, one execution may add a fact, a round or a fault more than 100 times, the last time in the step "begin"."`,
    );
  });
});

describe('the proof gives up on a combination', () => {
  const withProperty = (property: Property<Subject>) => specOf(poll(), { properties: [property] });
  const fail = (): never => {
    throw new Error('no way');
  };
  const quiet = invariant<Subject>(
    'quiet',
    each('node', ({ x }) => x === 0),
  );

  test('that is too hard to confirm', async () => {
    tuning.backwardWork = -1e9;
    expect(await reasonFor(withProperty(quiet))).toMatchInlineSnapshot(
      `"The pair proof gave up. With the round that maxRound bounds, the step "begin" depends on whether node-1 in {round 0, x 0} can occur, which is too hard to tell from pairs."`,
    );
  });

  test('in which a handler throws', async () => {
    expect(await reasonFor(specOf(poll({ on: { yes: fail } })))).toMatchInlineSnapshot(
      `"The pair proof gave up. With the round that maxRound bounds, a function fails in a state that may be unreachable: poll: handler "yes" of role node failed: no way; input: {round 1, x 0} and {kind yes, round 1}."`,
    );
  });

  test.each([
    ['it reads inFlight', invariant<Subject>('p', (_, { inFlight }) => inFlight.size >= 0)],
    ['poll: property "p" failed: no way', invariant<Subject>('p', fail)],
  ])('in which a property cannot be evaluated: %s', async (reason, property) => {
    expect(await reasonFor(withProperty(property))).toBe(
      `${GAVE_UP}the property "p" cannot be evaluated in a state that may be unreachable: ${reason}.`,
    );
  });

  test('that needs a reply from a node that has since moved on', async () => {
    const model = poll({
      actions: { leave: (me) => me.round === 0 && step({ ...me, x: 2 }) },
      on: {
        ask: (me, { from, round }) =>
          step(me, me.x === 0 ? send(from, { kind: 'yes', round }) : []),
      },
    });
    const apart = invariant<Subject>(
      'apart',
      ({ node }) =>
        !node.some(({ x }) => x === 1) || !node.some(({ x, round }) => x === 2 && round === 0),
    );
    expect(await json(specOf(model, { properties: [apart] }))).toMatchObject({
      verdict: 'VIOLATED',
      whyNoProof: `${GAVE_UP}the property "apart" may depend on a reply to a message of a later round.`,
    });
  });
});

describe('the text report', () => {
  test('has the reason of a finished search only among the details', async () => {
    expect((await checkCommand(specOf(changes))).text).not.toContain('pair proof');
    expect((await checkCommand(specOf(changes), '--details')).text).toContain(`proof ${GAVE_UP}`);
  });

  test('has the reason of an unfinished search', async () => {
    const { text, code } = await checkCommand(specOf(poll()), '--max-states=1');
    expect(text).toContain(`proof ${GAVE_UP}it needs more work`);
    expect(code).toBe(3);
  });

  test('names the scopes that share a reason, as JSON does for each', async () => {
    const several = specOf(changes, { scopes: { one: {}, two: { loss: 1 } } });
    expect((await checkCommand(several, '--details')).text).toContain(
      `proof In 'one' and 'two': ${GAVE_UP}`,
    );
    const reason = { whyNoProof: expect.stringContaining(GAVE_UP) };
    expect((await json(several)).scopes).toMatchObject([reason, reason]);
  });
});
