import { List, Set } from 'immutable';
import { expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import { invariant, remember, spec, vocabulary } from '../../../../checker/index.ts';

interface Node {
  readonly isDecided: boolean;
  readonly commit: boolean;
  readonly leader: string | null;
  readonly term: number | undefined;
}

const { role, protocol, step } = vocabulary<never, 'node'>();
const node = role<Node>({
  initial: () => ({ isDecided: false, commit: false, leader: null, term: undefined }),
  actions: {
    decide: (me) =>
      !me.isDecided && [true, false].map((commit) => step({ ...me, isDecided: true, commit })),
  },
});
const nodes = protocol({ name: 'nodes', roles: () => ({ node: { count: 2, role: node } }) });

const bare = remember(nodes, {
  facts: { decisions: Set<boolean>() },
  // @ts-expect-error: false would be dropped
  by: { node: (_, me) => ({ decisions: me.isDecided && me.commit }) },
});
remember(nodes, {
  facts: { leaders: Set<string | null>() },
  // @ts-expect-error: null would be dropped, although a string is iterable
  by: { node: (_, me) => ({ leaders: me.isDecided && me.leader }) },
});
remember(nodes, {
  facts: { terms: Set<number | undefined>() },
  // @ts-expect-error: undefined would be dropped
  by: { node: (_, me) => ({ terms: me.term }) },
});

// Every iterable of facts compiles, and so does a bare fact of any other type.
remember(nodes, {
  facts: {
    flags: Set<boolean>(),
    leaders: Set<string | null>(),
    names: Set<string>(),
    logs: Set<List<number>>(),
    marks: Set<true>(),
    anything: Set<unknown>(),
    votes: Set<{ commit: boolean } | 'none'>(),
  },
  by: {
    node: (_, me) => ({
      flags: me.isDecided && Set([me.commit]),
      leaders: new globalThis.Set([me.leader]).values(),
      names: me.leader,
      logs: List([1]),
      marks: me.commit,
      anything: me.term,
      votes: me.isDecided ? { commit: me.commit } : ('none' as const),
    }),
  },
});
const withFacts = <Fact>(factOf: (me: Node) => Fact) =>
  remember(nodes, {
    facts: { one: Set<Fact>(), several: Set<Fact>() },
    by: { node: (_, me) => ({ one: me.isDecided && factOf(me), several: [factOf(me)] }) },
  });

test('a bare boolean fact gets a warning that names the remedy', async () => {
  const agreement = spec(bare, {
    about: 'agreement',
    properties: [invariant('agreement', (_, { history }) => history.decisions.size <= 1)],
  });
  const { outcome, diagnostics } = await check(agreement);
  expect(outcome).toBe('holds');
  expect(diagnostics.filter(({ severity }) => severity === 'warning')).toMatchObject([
    {
      code: 'bare-boolean-fact',
      subject: 'decisions',
      remedy: expect.stringContaining('condition && [fact]'),
    },
  ]);
});

test('false is recorded from an array', async () => {
  const agreement = spec(
    withFacts(({ commit }) => commit),
    {
      about: 'agreement',
      properties: [invariant('agreement', (_, { history }) => history.several.size <= 1)],
    },
  );
  expect(await check(agreement)).toMatchObject({ outcome: 'violated' });
});
