import { afterEach, describe, expect, test, vi } from 'vitest';
import { check } from '../../../checker/commands/library/check.ts';
import '../../../checker/commands/library/vitest.ts';
import {
  atMost,
  atMostOverall,
  behaviour,
  each,
  eventually,
  invariant,
  messagesInFlight,
  type Property,
  reachable,
  type Spec,
  type SubjectOf,
  some,
  spec,
  system,
  vocabulary,
  weak,
} from '../../../checker/index.ts';
import { StateBuilder } from '../../../checker/search/covering/state-builder.ts';
import { run } from '../../unit/commands/cli/fake-io.ts';

afterEach(() => vi.restoreAllMocks());

const { role, protocol, step, sendAll } = vocabulary<{ kind: 'pay' }, 'client' | 'bank', 'tick'>();

/** A client pays once, and the bank books each payment that it receives. */
const payments = (book: (booked: number) => number, timers = {}) =>
  protocol({
    name: 'payments',
    roles: () => ({
      client: {
        count: 1,
        role: role<boolean>({
          initial: () => false,
          actions: {
            pay: (paid, { all }) => !paid && step(true, sendAll(all('bank'), { kind: 'pay' })),
          },
          timers,
        }),
      },
      bank: {
        count: 1,
        role: role<number>({ initial: () => 0, on: { pay: (booked) => step(book(booked)) } }),
      },
    }),
  });

type Subject = SubjectOf<ReturnType<typeof payments>>;
const idempotent = payments(() => 1);
const safe: Property<Subject> = invariant(
  'booked at most twice',
  each('bank', (booked) => booked <= 2),
);
const live: Property<Subject> = eventually('paid', ({ client }) => client.includes(true), {
  fairness: weak('pay'),
});
const quiet: Property<Subject> = invariant('quiet', (_, { inFlight }) => inFlight.size <= 1);
const about = 'payments';
const BOTH = { plain: {}, any: { network: 'any' } } as const;

async function report(one: Spec, line = '') {
  const { code, out, err, files } = await run(
    ['check', one.name, ...line.split(' ').filter(Boolean)],
    [one],
  );
  return { code, text: (out + err).replace(/\s+/g, ' '), files };
}

test('the report says what was proved, and ignores a bound on the messages in flight', async () => {
  const bounds = { most: messagesInFlight<Subject>(0) };
  const { code, text } = await report(
    spec(idempotent, { about, properties: [safe], bounds }),
    '--set network=any --details',
  );
  expect(text).toContain('explored 2 covering states');
  expect(text).toContain(
    '1 safety property holds for any number of lost, duplicated and delayed messages.',
  );
  expect(text).toContain(' faults any number of');
  expect(code).toBe(0);
});

test('a sentence about some of the scopes states their bounds, and which roles crash', async () => {
  const any = { network: 'any', crash: 'unlimited', restart: 'unlimited' } as const;
  const { text } = await report(
    spec(idempotent, {
      about,
      properties: [safe],
      bounds: { most: atMost(9, 'bank', (booked) => booked) },
      crashing: ['bank'],
      scopes: { plain: {}, small: { ...any, most: 1 }, large: { ...any, most: 2 } },
    }),
    '--details',
  );
  expect(text).toContain('depth 2, plus 4 covering states');
  expect(text).toContain(
    "In the scopes 'small' (most ≤ 1) and 'large' (most ≤ 2), 1 safety property holds for any number of lost, duplicated and delayed messages, and any number of crashes and restarts of bank.",
  );
});

describe('a property that the search cannot decide', () => {
  const properties = [safe, live, quiet];

  test('is named, and makes the check inconclusive', async () => {
    const one = spec(idempotent, { about, properties, network: 'any' });
    const { code, text } = await report(one);
    expect(text).toContain('✓ booked at most twice');
    expect(text).toContain(
      'does not decide "paid" (it is a liveness property) and "quiet" (it reads inFlight).',
    );
    expect(code).toBe(3);
    await expect(expect(one).toHold()).rejects.toThrow('"quiet" (it reads inFlight)');
  });

  test('is undecided even if it catches the error of that read', async () => {
    const sly: Property<Subject> = invariant('sly', (_, world) => {
      try {
        return world.faults.loss === 0;
      } catch {
        return true;
      }
    });
    const checked = await check(spec(idempotent, { about, properties: [sly], network: 'any' }));
    expect(checked).toMatchObject({ outcome: 'inconclusive', properties: [{ isSkipped: true }] });
  });

  test('holds if another scope decides it, and only ordinary states are summed', async () => {
    const one = spec(idempotent, { about, properties, scopes: BOTH });
    const { code, text } = await report(one, '--details');
    expect(text).toContain('explored 3 distinct states');
    expect(text).toContain('scope (one search each) max. faults');
    expect(text).toContain('Not checked for "paid", "quiet": unlimited faults');
    expect(code).toBe(0);
  });
});

test('a witness that needs a duplicate does not count for a property that only a stricter network decides', async () => {
  const twice: Property<Subject> = reachable(
    'twice',
    some('bank', (booked) => booked === 2),
  );
  const model = payments((booked) => Math.min(2, booked + 1));
  expect(
    (await check(spec(model, { about, properties: [twice], network: 'any' }))).unreached,
  ).toEqual([]);
  expect(
    (await check(spec(model, { about, properties: [twice, quiet], scopes: BOTH }))).unreached,
  ).toEqual(['twice']);
});

test('a counterexample shows each duplicate that it needs, and replays', async () => {
  const one = spec(
    payments((booked) => booked + 1),
    { about, properties: [safe], scopes: BOTH },
  );
  const { code, text, files } = await report(one);
  const [path, json] = [...files].find(([name]) => name.endsWith('.json'))!;
  const kinds = JSON.parse(json).steps.map(
    ({ transition }: { transition: { kind: string } }) => transition.kind,
  );
  expect(kinds.toSorted().join()).toBe('act,deliver,deliver,deliver,duplication,duplication');
  expect({ code, text }).toEqual({
    code: 1,
    text: expect.stringContaining('may not be the shortest'),
  });
  expect(await run(['replay', path], [one], { files })).toMatchObject({ code: 0 });
});

test('an exception that needs a duplicate is a counterexample', async () => {
  const model = payments((booked) => [1][booked]!.valueOf());
  const { counterexample } = await check(
    spec(model, { about, properties: [safe], network: 'any' }),
  );
  expect(counterexample?.property).toBe('no function throws an exception');
  expect(counterexample?.trace.steps.map(({ transition }) => transition.kind)).toEqual([
    'act',
    'duplication',
    'deliver',
  ]);
});

test('a search that does not finish names the number that duplicates raise', async () => {
  const natural: Property<Subject> = invariant(
    'natural',
    each('bank', (booked) => booked >= 0),
  );
  const one = spec(
    payments((booked) => booked + 1),
    { about, properties: [natural], network: 'any' },
  );
  const { code, text } = await report(one, '--max-states 20');
  expect(text).toMatch(/bank +at least \d+ values +maximum rose repeatedly/);
  expect(code).toBe(3);
});

test('the audit notices local states that the search has lost', async () => {
  vi.spyOn(StateBuilder.prototype, 'has').mockReturnValue(true);
  const { code, text } = await report(
    spec(idempotent, { about, properties: [safe], network: 'any' }),
  );
  expect(text).toContain('finds local states that no covering state stands for');
  expect(code).toBe(2);
});

describe('one message and exit code 2', () => {
  const definition = { about, properties: [safe], network: 'any' } as const;
  const plain = spec(idempotent, definition);
  const counter = system({ name: 'counter', define: () => behaviour({ n: 0 }, {}) });
  const sent = { sent: atMostOverall<Subject>(1, (_, { inFlight }) => inFlight.size) };

  test.each([
    [
      spec(
        payments(() => 1, { tick: () => false }),
        { ...definition, synchronous: true },
      ),
      '',
      'the timers of role client would no longer wait',
    ],
    [spec(idempotent, { ...definition, faults: { byzantine: 1 } }), '', 'Byzantine'],
    [spec(idempotent, { ...definition, bounds: sent }), '', 'bound "sent" reads inFlight'],
    [spec(counter, { about, properties: [] }), '--set network=any', 'only a protocol has one'],
    [plain, '--disk folder', '--disk does not work'],
    [plain, '--for 1m', '--for does not work'],
  ])('%#', async (one, line, reason) => {
    expect(await report(one, line)).toMatchObject({
      code: 2,
      text: expect.stringContaining(reason),
    });
  });

  test.each([
    '--strategy dfs',
    '--strategy guided',
    '--engine reference',
    '--max-depth 9',
    '--for 1m',
  ])('but %s applies to the other scopes of a spec', async (line) => {
    const { code, text } = await report(
      spec(idempotent, { about, properties: [safe], scopes: BOTH }),
      line,
    );
    expect({ code, text }).toEqual({
      code: 0,
      text: expect.stringContaining('faults any unlimited, but no crashes'),
    });
  });
});
