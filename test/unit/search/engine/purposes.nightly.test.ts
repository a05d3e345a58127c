import { describe, expect, test } from 'vitest';
import {
  behaviour,
  each,
  eventLoop,
  inEveryOrder,
  invariant,
  rulebook,
  type Spec,
  spec,
  system,
  vocabulary,
} from '../../../../checker/index.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../checker/search/check.ts';
import { PURPOSES, type SearchPurpose } from '../../../../checker/search/engine/purposes.ts';
import type { CheckResult } from '../../../../checker/search/engine/result.ts';
import { searchFor } from '../../../../checker/search/engine/search-for.ts';
import { run } from '../../commands/cli/fake-io.ts';

const ALL = Object.keys(PURPOSES) as SearchPurpose[];
const about = 'counts to two';
const { role, mutableRole, protocol, step } = vocabulary<never, 'node'>();

function stateMachine(max: number, onCall = () => {}) {
  const up = ({ count }: { count: number }) => {
    onCall();
    return count < 2 && { count: count + 1 };
  };
  const model = system({ name: 'counter', define: () => behaviour({ count: 0 }, { up }) });
  return spec(model, { about, properties: [invariant('small', ({ count }) => count <= max)] });
}

const pure = role<{ count: number }>({
  initial: () => ({ count: 0 }),
  actions: { up: ({ count }) => count < 2 && step({ count: count + 1 }) },
});

function pureProtocol(max: number, network: 'any' | 'unordered') {
  const roles = () => ({ node: { count: 2, symmetric: true, role: pure } });
  return spec(protocol({ name: 'counter', roles }), {
    about,
    network,
    properties: [
      invariant(
        'small',
        each('node', ({ count }) => count <= max),
      ),
    ],
  });
}

function mutableProtocol(max: number, replay: false | ReturnType<typeof eventLoop>) {
  const node = mutableRole({
    replay,
    initial: () => ({ count: 0 }),
    view: ({ count }) => ({ count }),
    actions: {
      up(me, { when }) {
        when(me.count < 2);
        me.count++;
      },
    },
  });
  return spec(protocol({ name: 'counter', roles: () => ({ node: { count: 1, role: node } }) }), {
    about,
    properties: [
      invariant(
        'small',
        each('node', ({ count }) => count <= max),
      ),
    ],
  });
}

class Counter {
  count = 0;
  up() {
    return ++this.count;
  }
}
const up = async ({ counter }: { counter: { up(): number | Promise<number> } }) => counter.up();
const code = { name: 'counter', tasks: { first: up, second: up } };

const MODELS: Record<string, (max: number) => Spec> = {
  'a state machine': stateMachine,
  'a protocol': (max) => pureProtocol(max, 'unordered'),
  'a protocol under any network': (max) => pureProtocol(max, 'any'),
  'a mutable role': (max) => mutableProtocol(max, false),
  'a role with an event loop': (max) => mutableProtocol(max, eventLoop()),
  'async code with snapshots': (max) =>
    spec(inEveryOrder({ ...code, world: { counter: new Counter() } }), {
      about,
      properties: [invariant('small', ({ first }) => (first.result ?? 0) <= max)],
    }),
  'async code with live fakes': (max) =>
    spec(inEveryOrder({ ...code, world: () => ({ counter: new Counter() }) }), {
      about,
      properties: [invariant('small', ({ first }) => (first.result ?? 0) <= max)],
    }),
};

const search = (purpose: SearchPurpose, checked: Spec) =>
  searchFor(
    purpose,
    { symmetry: true, limits: {} },
    configure(checked),
    { strategy: 'bfs', seed: 1 },
    checkConfiguration,
  );

test.each(Object.entries(MODELS))('every purpose gives the verdicts of %s', async (_, model) => {
  for (const purpose of ALL) {
    expect((await search(purpose, model(1))).outcome, purpose).toBe('violated');
    expect((await search(purpose, model(2))).outcome, purpose).toBe('holds');
  }
});

describe('the work of a search follows its purpose', () => {
  async function purposesWith(checked: Spec, shows: (result: CheckResult) => unknown) {
    const found = [];
    for (const purpose of ALL) if (shows(await search(purpose, checked))) found.push(purpose);
    return found.join(', ');
  }

  test('the audit', async () => {
    expect(await purposesWith(stateMachine(2), ({ audit }) => audit)).toBe(
      'plain check, verdict, variant, control, mutant, widening',
    );
  });

  test('hidden state', async () => {
    const calls = { count: 0 };
    const impure = stateMachine(2, () => void calls.count++);
    const warns = ({ findings = [] }: CheckResult) =>
      findings.some(({ code }) => code === 'hidden-state');
    expect(await purposesWith(impure, warns)).toBe(
      'plain check, verdict, variant, widening, partial round, folding',
    );
  });
});

test.each([
  ['control', { states: 10, depth: 3, seconds: 9, megabytes: 400 }],
  ['hunt', { states: 50, depth: 3, seconds: 9, megabytes: 300 }],
] as const)('a %s inherits the options of its parent, and the limits %j', (purpose, limits) => {
  const inherited = { engine: 'plain', symmetry: 'prove', signal: AbortSignal.abort() } as const;
  const parent = { ...inherited, limits: { states: 10, depth: 5, seconds: 9, megabytes: 400 } };
  const own = { limits: { states: 50, depth: 3 } };
  expect(searchFor(purpose, parent, null, own, (_, options) => options)).toEqual({
    ...inherited,
    purpose,
    limits,
  });
});

const rules = rulebook({ mayRise: (count: number) => count < 2 });
const rise = ({ count }: { count: number }) => rules.mayRise(count) && { count: count + 1 };
const ruled = system({ name: 'counter', rules, define: () => behaviour({ count: 0 }, { rise }) });
const withRule = spec(ruled, {
  about,
  properties: [invariant('small', ({ count }) => count <= 2)],
  variants: { endless: { set: { mayRise: true }, violates: 'small' } },
});

test.each([
  [[], 'plain check', 'variant'],
  [['--mutate'], 'verdict', 'mutant'],
])('check %j runs a %s, and then searches for a %s', async (options, ...expected) => {
  const purposes = new Set<unknown>();
  await run(['check', withRule.name, ...options], [withRule], {
    check(scope, own) {
      purposes.add(own.purpose);
      return checkConfiguration(scope, own);
    },
  });
  expect([...purposes].slice(0, 2)).toEqual(expected);
});
