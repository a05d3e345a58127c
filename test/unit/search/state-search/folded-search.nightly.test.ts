import { Set } from 'immutable';
import { describe, expect, test } from 'vitest';
import {
  alwaysEventually,
  behaviour,
  eachChoice,
  eventually,
  formula,
  invariant,
  leadsTo,
  type Rising,
  reachable,
  remember,
  rising,
  rulebook,
  type Spec,
  some,
  spec,
  system,
  vocabulary,
  weak,
} from '../../../../checker/index.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import type { Selection } from '../../../../checker/language/spec/selection.ts';
import { pathOfTrace } from '../../../../checker/output/explorer/path-of-trace.ts';
import { PathReplayer } from '../../../../checker/output/explorer/replayed-path.ts';
import { traceOfPath } from '../../../../checker/output/explorer/trace-of-path.ts';
import { traceFromJson } from '../../../../checker/output/render/trace-json.ts';
import { checkConfiguration } from '../../../../checker/search/check.ts';
import type { SearchOptions } from '../../../../checker/search/engine/result.ts';
import { showsViolationIn } from '../../../../checker/search/trace/replay.ts';
import { checkCommand, run } from '../../commands/cli/fake-io.ts';

type Term = Rising<'term'>;
const Term = rising('term');
const { role, protocol, step, send, start } = vocabulary<
  { kind: 'ask' | 'vote'; term: Term },
  'candidate' | 'voter',
  'retry'
>();

const search = (
  subject: Spec,
  selection: Partial<Selection> = {},
  options: Partial<SearchOptions> = {},
) =>
  checkConfiguration(configure(subject, selection), {
    strategy: 'bfs',
    seed: 1,
    limits: {},
    ...options,
  });

const rules = rulebook({ grants: (_term: Term, _joined: Term): boolean => true });

/** It stands again at every tick, while the voter remembers the term in which it joined. */
const candidate = role({
  initial: () => ({ term: Term.first, leads: false }),
  durable: ['term'],
  initialTimers: { retry: 1 },
  timers: {
    retry: ({ term }) =>
      step(
        { term: term.next, leads: false },
        send('voter', { kind: 'ask', term: term.next }),
        start('retry', 1),
      ),
  },
  on: { vote: (me, { term }) => term === me.term && step({ term, leads: true }) },
});

const voter = role({
  initial: () => ({ joined: Term.first }),
  durable: ['joined'],
  on: {
    ask: (me, { term }) =>
      rules.grants(term, me.joined) && step(me, send('candidate', { kind: 'vote', term })),
  },
});

const roles = () => ({
  candidate: { count: 1, role: candidate },
  voter: { count: 1, role: voter },
});
const fairness = weak('tick', 'timer retry', 'deliver', 'restart', 'heal', 'resume');

const election = spec(protocol({ name: 'election', rules, roles }), {
  about: 'a candidate is elected in ever higher terms',
  synchronous: true,
  rising: { term: 3 },
  crashing: ['voter'],
  pausing: ['candidate'],
  properties: [
    alwaysEventually(
      'it leads',
      some('candidate', ({ leads }) => leads),
      { fairness },
    ),
    leadsTo(
      'it stands again',
      some('candidate', ({ leads }) => leads),
      some('candidate', ({ leads }) => !leads),
      { fairness },
    ),
  ],
  variants: {
    refuses: { set: { grants: false }, violates: 'it leads' },
    'refuses-late': {
      set: { grants: (term, joined) => term <= joined.plus(3) },
      violates: 'it leads',
    },
    'grants-once': {
      set: { grants: (term, joined) => term === joined.plus(30) },
      violates: 'it leads',
    },
  },
});

async function savedTrace(subject: Spec, variant: string) {
  const { files, text } = await checkCommand(subject, '--variant', variant);
  const json = files.get(`counterexamples/${subject.name}/${variant}.json`)!;
  return { files: new Map([['trace.json', json]]), text, trace: traceFromJson(json) };
}

describe('an election in which one term stays behind', () => {
  test.each([
    {},
    { crash: 1, restart: 1 },
    { loss: 1 },
    { duplication: 1 },
    { partition: 1 },
    { pause: 1 },
    { late: 1 },
    { network: 'fifo' },
  ])('is decided with %j', async (set) => {
    expect(await search(election, { set })).toMatchObject({
      outcome: 'holds',
      folded: ['term'],
      limits: [{ name: 'termSpread', cut: 0 }],
    });
    expect((await search(election, { set, variant: 'refuses' })).properties).toMatchObject([
      { status: 'violated', rises: { term: 1 }, widens: ['term'] },
      { status: 'holds' },
    ]);
  });

  test('has four states for each exact gap and for the folded one, and is audited within the spread', async () => {
    // The initial state and the tick after it come before those.
    expect(await search(election)).toMatchObject({
      states: 2 + 4 * 4,
      audit: { states: 2 + 3 * 4, isWhole: true },
    });
  });

  test('fails after a final crash, or if a bug begins just beyond the spread', async () => {
    expect((await search(election, { set: { crash: 1 } })).outcome).toBe('violated');
    expect((await search(election, { variant: 'refuses-late' })).outcome).toBe('violated');
  });

  test.each([
    [{ set: { jump: 1 } }, {}, 'it does not support the fault jump'],
    [{}, { states: 15 }, 'it reached its limit on states'],
    [
      { set: { termSpread: 1, late: 1 }, selectedProperties: ['it leads'] },
      {},
      'a bound (termSpread) still prunes steps',
    ],
    [
      { variant: 'grants-once' },
      {},
      'election: handler "ask" of role voter depends on how far an old term is behind, even beyond the spread',
    ],
  ])(
    'keeps its first result with %j and the limits %j',
    async (selection, limits, foldingFailure) => {
      const { states, properties } = await search(election, selection, { purpose: 'engine test' });
      expect(await search(election, selection, { limits })).toMatchObject({
        outcome: 'inconclusive',
        states,
        properties,
        foldingFailure,
        ...('states' in limits && { foldingStopped: 'states' }),
      });
    },
  );
});

describe('the check of that election', () => {
  test('has a report that states the limits of a pass, or why folding has failed', async () => {
    expect((await checkCommand(election, '--strategy', 'dfs')).text).toContain(
      'Liveness was decided beyond the spread of term, by folding wide gaps (their widths tested by samples, not proven). Invariants hold only within the spread.',
    );
    const narrow = ['--set', 'termSpread=1,late=1', '--property', 'it stands again'];
    expect((await checkCommand(election, ...narrow)).text).toContain(
      'did not help: a bound (termSpread) still prunes steps.',
    );
    expect((await checkCommand(election, '--set', 'jump=1')).text).toContain(
      'did not help: it does not support the fault jump.',
    );
  });

  test('has a trace that replays, and opens in the explorer', async () => {
    const { files, text, trace } = await savedTrace(election, 'refuses');
    expect(text).toContain('with the latest term 1 higher and older ones further behind, forever');
    expect(text).toContain('termSpread ≤ 3 (wider gaps folded)');
    expect((await run(['replay', 'trace.json'], [election], { files })).code).toBe(0);
    const path = pathOfTrace(configure(election, { variant: 'refuses' }), trace)!;
    const replayed = new PathReplayer([election]).replay(path);
    expect(typeof replayed === 'object' && traceOfPath(replayed.nodes.at(-1)!, path)).toMatchObject(
      { loop: trace.loop, widens: ['term'] },
    );
  });

  test('has a trace that proves nothing with a lower spread, without folding, or if its loop ends later', async () => {
    const { trace } = await savedTrace(election, 'refuses');
    const isShownIn = (selection: Partial<Selection>) =>
      showsViolationIn(trace, configure(election, { variant: 'refuses', ...selection }));
    expect(isShownIn({})).toBe(true);
    expect(isShownIn({ set: { termSpread: 2 } })).toBe(false);
    expect(isShownIn({ set: { jump: 1 } })).toBe(false);
    expect(isShownIn({ variant: 'grants-once' })).toBe(false);
  });
});

describe('a client that sleeps on its fencing token', () => {
  const fencing = rulebook({ isStale: (held: Term, fence: Term, _missed: number) => held < fence });
  const store = system({
    name: 'store',
    rules: fencing,
    define: () =>
      behaviour(
        { fence: Term.first, held: Term.none, missed: 0, isOdd: false, isCorrupt: false },
        {
          otherWrites: ({ fence, missed, isOdd }) => ({
            fence: fence.next,
            isOdd: !isOdd,
            missed: Math.min(missed + 1, 6),
          }),
          acquire: ({ fence, held }) => held === Term.none && { held: fence, missed: 0 },
          write: ({ fence, held, missed }) =>
            held !== Term.none && {
              held: Term.none,
              isCorrupt: held < fence && !fencing.isStale(held, fence, missed),
            },
        },
      ),
  });
  const violates = 'no stale write';
  const advance = (term: Term, count: number): Term =>
    count === 0 ? term : advance(term.next, count - 1);
  const throwIfOld = (held: Term, fence: Term) => {
    if (fence > held.plus(2000)) throw new RangeError('too old');
    return true;
  };
  const sleeper = spec(store, {
    about: 'a store rejects a token of any age',
    rising: { term: 3 },
    properties: [
      invariant(violates, ({ isCorrupt }) => !isCorrupt),
      alwaysEventually('others write', ({ isOdd }) => isOdd, { fairness: weak('otherWrites') }),
      reachable('a long sleep', ({ held, missed }) => held !== Term.none && missed === 6),
    ],
    variants: {
      evicts: { set: { isStale: (_held, _fence, missed) => missed < 6 }, violates },
      window: { set: { isStale: (held, fence) => fence < held.plus(20) }, violates },
      wraps: { set: { isStale: (held, fence) => fence !== held.plus(256) }, violates },
      counts: { set: { isStale: (held, fence) => fence !== advance(held, 50) }, violates },
      subtracts: {
        set: { isStale: (held, fence) => Number(fence) - Number(held) < 65_536 },
        violates,
      },
      throws: { set: { isStale: throwIfOld }, violates },
    },
  });

  test('passes, and its witnesses stay within the spread', async () => {
    const { properties } = await search(sleeper);
    expect(properties.map(({ status }) => status)).toEqual(['holds', 'holds', 'unreachable']);
  });

  test.each(['window', 'wraps', 'counts', 'subtracts', 'throws'])(
    'does not pass with the variant %s',
    async (variant) => {
      expect((await search(sleeper, { variant })).outcome).toBe('inconclusive');
    },
  );

  test('shows a stale write beyond the spread, but only while liveness needs the folding', async () => {
    const { files, trace } = await savedTrace(sleeper, 'evicts');
    expect(trace.steps).toHaveLength(8);
    expect((await run(['replay', 'trace.json'], [sleeper], { files })).code).toBe(0);
    const safetyOnly = { variant: 'evicts', selectedProperties: [violates] };
    expect((await search(sleeper, safetyOnly)).outcome).toBe('holds');
    expect(showsViolationIn(trace, configure(sleeper, safetyOnly))).toBe(false);
  });
});

test('a loop may take the messages of one inbox past the number 9', async () => {
  const ask = (term: Term) => send('voter', { kind: 'ask', term });
  const retrying = role<{ term: Term; retries: number }>({
    initial: () => step({ term: Term.first, retries: 0 }, ask(Term.first), ask(Term.first.next)),
    on: {
      ask: (me, { term }) =>
        term === me.term
          ? step({ term: term.next, retries: Math.min(me.retries + 1, 8) }, ask(term.plus(2)))
          : step(me, ask(term)),
    },
  });
  const livelock = spec(
    protocol({
      name: 'livelock',
      roles: () => ({
        candidate: { count: 0, role: candidate },
        voter: { count: 1, role: retrying },
      }),
    }),
    {
      about: 'a livelock that begins in term 8',
      rising: { term: 2 },
      properties: [
        eventually(
          'it gives up',
          some('voter', ({ retries }) => retries > 8),
          { fairness: weak('deliver') },
        ),
      ],
    },
  );
  const { properties, folded } = await search(livelock);
  expect(properties).toMatchObject([{ status: 'violated', rises: { term: 1 } }]);
  expect(folded).toBeUndefined();
});

test('a clock and a term are folded together, in a mutable role with a history and formulas', async () => {
  const Time = rising('time');
  const timed = vocabulary<never, 'holder', 'renew', Rising<'time'>>();
  const holder = timed.mutableRole({
    clock: Time,
    initial: () => ({ term: Term.first, expiry: Time.none, isExpired: false }),
    initialTimers: { renew: 1 },
    timers: {
      renew(me, context) {
        if (me.expiry === Time.none) me.expiry = context.now.plus(2);
        me.term = me.term.next;
        me.isExpired = context.now > me.expiry;
        context.start('renew', 1);
      },
    },
  });
  const lease = remember(
    timed.protocol({ name: 'lease', roles: () => ({ holder: { count: 1, role: holder } }) }),
    {
      facts: { expiredIn: Set<Term>() },
      by: {
        holder: (before, { term, isExpired }) => ({
          expiredIn: isExpired && !before.isExpired && term,
        }),
      },
    },
  );
  const expiring = spec(lease, {
    about: 'a lease stays expired',
    rising: { time: 3, term: 2 },
    properties: [true, false].map((expected) =>
      formula(
        `isExpired is ${expected} again and again`,
        (ltl) =>
          ltl.always(
            ltl.eventually((state) => state.holder.some(({ isExpired }) => isExpired === expected)),
          ),
        { fairness: weak('tick', 'timer renew') },
      ),
    ),
  });
  expect((await search(expiring, {}, { keepGoing: true })).properties).toMatchObject([
    { status: 'holds' },
    { status: 'violated', rises: { time: 1, term: 1 }, widens: ['time', 'term'] },
  ]);
});

describe('an old message that is in flight while terms rise', () => {
  /** The message has the highest of four old terms. Its receiver needs one particular choice of the sender too. */
  function waiting(gap: number, isFifo = false) {
    const past = [0, 1, 2, 3].map((index) => Term.first.plus(gap * index));
    const ask = (terms: readonly Term[]) => send('voter', { kind: 'ask', term: terms[3]! });
    const sender = role({
      initial: () => ({ past, term: past[3]! }),
      actions: {
        stand: (me) =>
          [true, false].map((asks) =>
            step({ ...me, term: me.term.next }, asks && ask(me.past)).withChoice(asks),
          ),
      },
    });
    const receiver = role<boolean>({ initial: () => false, on: { ask: () => step(true) } });
    const pair = () => ({
      candidate: { count: 1, role: sender },
      voter: { count: 1, role: receiver },
    });
    return spec(protocol({ name: 'waiting', roles: pair }), {
      about: 'an old message arrives',
      rising: { term: 4 * gap + 1 },
      ...(isFifo ? { network: 'fifo', capacity: 1 } : { equalMessages: 'merged', ignored: 'kept' }),
      properties: [
        eventually(
          'it arrives',
          some('voter', (hasHeard) => hasHeard),
          { fairness: weak(eachChoice('stand'), 'deliver') },
        ),
      ],
    });
  }

  test.each([false, true])('must arrive (FIFO: %s)', async (isFifo) => {
    expect(await search(waiting(1, isFifo))).toMatchObject({ outcome: 'holds', folded: ['term'] });
  });

  test('leaves the property undecided if the search takes it for a new one, beyond position 29', async () => {
    expect(await search(waiting(10))).toMatchObject({
      outcome: 'inconclusive',
      foldingFailure: 'a replay with real numbers rejects the trace that it found',
    });
  });
});

test('a folded search that ends at a violation is incomplete, and warns of nothing that it has missed', async () => {
  const racing = system({
    name: 'racing',
    define: () =>
      behaviour(
        { term: Term.first, old: Term.first, tries: 0, done: 0 },
        {
          retry: ({ term, tries }) => ({ term: term.next, tries: Math.min(4, tries + 1) }),
          work: ({ done }) => done < 9 && { done: done + 1 },
          finish: ({ done }) => done === 9 && { done: 10 },
        },
      ),
  });
  const subject = spec(racing, {
    about: 'a candidate retries while a worker finishes',
    rising: { term: 2 },
    properties: [
      invariant('at most three tries', ({ tries }) => tries < 4),
      eventually('it finishes', ({ done }) => done === 10, { fairness: weak('work', 'finish') }),
    ],
  });
  const report = JSON.parse((await checkCommand(subject, '--format', 'json')).out);
  expect(report).toMatchObject({ outcome: 'violated', complete: false, diagnostics: [] });
  expect(report.audit).toBeUndefined();
});
