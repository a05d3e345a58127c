import { readFileSync } from 'node:fs';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import '../../../../checker/commands/library/vitest.ts';
import {
  integer,
  invariant,
  reachable,
  type Spec,
  some,
  spec,
  vocabulary,
} from '../../../../checker/index.ts';
import { CODES } from '../../../../checker/language/findings/codes.ts';
import { warningsOf } from '../../../../checker/search/engine/diagnostic.ts';
import { run } from '../../commands/cli/fake-io.ts';
import { subjectsOf } from './subjects.ts';

afterEach(() => void vi.restoreAllMocks());

const FILE = 'test/unit/search/diagnostics/entry-points.nightly.test.ts';

/** The number of the first line of this file that ends with a comment. */
const lineOf = (comment: string): number =>
  readFileSync(FILE, 'utf8')
    .split('\n')
    .findIndex((line) => line.endsWith(`// ${comment}`)) + 1;

type Message =
  | { readonly kind: 'knock' | 'enter' | 'bye' }
  | { readonly kind: 'evict'; readonly round: number };
const { role, protocol, step, send, sendAll } = vocabulary<Message, 'guest' | 'porter'>();

const guest = role<'outside' | 'inside' | 'evicted'>({
  initial: ({ all }) => step('outside', sendAll(all('porter'), { kind: 'knock' })),
  on: {
    enter: () => step('inside'),
    evict: (_, { round }) => round === 0 && step('evicted'),
    bye: () => false,
  },
});

const door = protocol({
  name: 'door',
  parameters: { round: integer(1, { from: 0, to: 1 }) },
  roles: ({ round }) => ({
    guest: { count: 2, role: guest },
    porter: {
      count: 1,
      role: role<0>({
        initial: () => 0,
        on: {
          knock: (_, { from }) =>
            step(
              0,
              send(from, { kind: 'enter' }),
              send(from, { kind: 'evict', round }),
              send(from, { kind: 'bye' }),
            ),
        },
      }),
    },
  }),
});

const doorWith = (more: Partial<Pick<Spec, 'accept' | 'scopes'>> = {}): Spec =>
  spec(door, {
    about: 'a porter',
    properties: [
      reachable(
        'a guest is inside',
        some('guest', (at) => at === 'inside'),
      ),
    ],
    ...more,
  });

const codesOf = (result: Parameters<typeof warningsOf>[0]) =>
  warningsOf(result).map(({ code, subject }) => `${code}: ${subject}`);

const KEY = 'handler-without-effect: guest evict';

describe('a warning', () => {
  test('changes the headline, and the exit code only with --strict', async () => {
    const { code, out } = await run(['check', 'door'], [doorWith()]);
    expect(code).toBe(0);
    expect(out).toContain('HOLDS  door, with 1 warning\n');
    expect(out).toContain(`[${KEY}]`);
    expect((await run(['check', 'door', '--strict'], [doorWith()])).code).toBe(1);
    expect((await run(['check', 'door', '--strict', '--set', 'round=0'], [doorWith()])).code).toBe(
      0,
    );
  });

  test('fails --all only with --strict', async () => {
    const stateWith = async (...options: readonly string[]) =>
      JSON.parse((await run(['check', '--all', '--format', 'json', ...options], [doorWith()])).out)
        .checks[0].state;
    expect([await stateWith(), await stateWith('--strict')]).toEqual(['passed', 'failed']);
  });

  test('is printed by toHold, and fails it if it is strict', async () => {
    const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
    await expect(doorWith()).toHold();
    expect(warn.mock.calls).toEqual([[expect.stringContaining(KEY)]]);
    await expect(expect(doorWith()).toHold({ strict: true })).rejects.toThrow(KEY);
  });

  test.each([
    ['sarif', [], /"ruleId": "handler-without-effect",\s+"level": "warning"/],
    ['sarif', ['--strict'], /"ruleId": "handler-without-effect",\s+"level": "error"/],
    ['github', [], /::warning file=.*,line=\d+,title=door%3A handler-without-effect::/],
    ['github', ['--strict'], /::error file=/],
    ['junit', [], /failures="0"/],
    ['junit', ['--strict'], /failures="1"/],
    ['summary', [], /handler-without-effect/],
  ])('appears in %s %j', async (format, options, pattern) => {
    const { out } = await run(
      ['check', 'door', '--output', `${format}=-`, ...options],
      [doorWith()],
    );
    expect(out).toMatch(pattern);
  });

  test('is dropped if another scope refutes it, and is a note in one of several scopes', async () => {
    const scopes = { late: { round: 1 }, early: { round: 0 } };
    expect(subjectsOf('handler-without-effect', await check(doorWith({ scopes })))).toEqual([]);
    const alone = await check(doorWith({ scopes }), { scope: 'late' });
    expect(subjectsOf('handler-without-effect', alone)).toEqual(['guest evict']);
    expect(codesOf(alone)).toEqual([]);
  });

  test('from a complete scope is dropped if a later scope was cut short', async () => {
    const both = doorWith({ scopes: { late: { round: 1 }, early: { round: 0 } } });
    const { states } = await check(both, { scope: 'late' });
    const cut = await check(both, { limits: { states: states + 2 } });
    expect(cut).toMatchObject({ outcome: 'inconclusive', states: states + 2 });
    expect(subjectsOf('handler-without-effect', cut)).toEqual([]);
  });

  test('that something never happens needs a complete search', async () => {
    expect(codesOf(await check(doorWith(), { limits: { states: 5 } }))).toEqual([]);
  });
});

describe('accept', () => {
  test.each([KEY, 'handler-without-effect'])('turns %s into a note', async (key) => {
    const accepting = doorWith({ accept: { [key]: 'evictions come later' } });
    await expect(accepting).toHold({ strict: true });
    expect((await check(accepting)).diagnostics).toContainEqual(
      expect.objectContaining({ severity: 'note', accepted: 'evictions come later' }),
    );
  });

  test('does not cover another subject', async () => {
    const accept = { 'handler-without-effect: guest enter': 'no reason' };
    expect(codesOf(await check(doorWith({ accept })))).toEqual([KEY]);
  });

  test('rejects an unknown code and a blank reason', () => {
    expect(() => doorWith({ accept: { 'handler-without-efect': 'x' } })).toThrow(
      'Did you mean handler-without-effect?',
    );
    expect(() => doorWith({ accept: { [KEY]: ' ' } })).toThrow('no reason');
  });
});

test('findings point to the line of the call or the property', async () => {
  const forgetful = role<number>({
    initial: () => 0,
    actions: {
      go(at) {
        if (at === 1) step(2); // dropped
        return at === 0 && step(1);
      },
    },
  });
  const model = protocol({
    name: 'forgetful',
    roles: () => ({ guest: { count: 1, role: forgetful }, porter: { count: 0, role: forgetful } }),
  });
  const { diagnostics } = await check(
    spec(model, {
      about: '',
      properties: [
        invariant('constant', () => true), // constant
      ],
    }),
  );
  expect(warningsOf({ diagnostics })).toMatchObject([
    { code: 'unused-step', file: FILE, line: lineOf('dropped') },
    { code: 'vacuous-property', file: FILE, line: lineOf('constant') },
  ]);
});

test('some is existential in every kind of property', async () => {
  const { properties } = await check(
    spec(door, {
      about: '',
      properties: [
        reachable(
          'a guest is inside',
          some('guest', (at) => at === 'inside'),
        ),
        invariant(
          'a guest is outside',
          some('guest', (at) => at === 'outside'),
        ),
      ],
    }),
  );
  // Both guests must knock and enter; `each` would fail after the first two steps.
  expect(properties).toMatchObject([
    { status: 'reached', by: 'guest-1' },
    { status: 'violated', path: { steps: { length: 4 } } },
  ]);
});

test('the manual has a row for each code, and no other', () => {
  const [, tables = ''] = readFileSync('docs/reference/warnings-and-their-codes.md', 'utf8').split(
    '## Codes for models',
  );
  const codes = tables.match(/^\| `[^|]*/gm)?.flatMap((cell) => cell.match(/[\w-]+/g) ?? []);
  expect(codes?.sort()).toEqual(Object.keys(CODES).sort());
});
