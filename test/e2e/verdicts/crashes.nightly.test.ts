import { describe, expect, test } from 'vitest';
import { check } from '../../../checker/commands/library/check.ts';
import {
  anyStep,
  atMostOverall,
  behaviour,
  each,
  eventuallyAlways,
  invariant,
  rulebook,
  type Spec,
  spec,
  system,
  vocabulary,
  weak,
} from '../../../checker/index.ts';
import { NO_EXCEPTION } from '../../../checker/language/model/built-in-properties.ts';
import { run } from '../../unit/commands/cli/fake-io.ts';

const { role, protocol, step, send, start } = vocabulary<{ kind: 'go' }, 'node' | 'peer', 'run'>();
const go = () => send('peer', { kind: 'go' });
const faults = { crash: 1, restart: 1 };

describe('a restart without the initial timers', () => {
  const peer = role({ initial: () => 0, on: { go: (charges) => step(Math.min(charges + 1, 2)) } });
  const job = (changes: Partial<typeof peer> = {}) => {
    const node = role<number>({
      initial: () => 0,
      initialTimers: { run: 1 },
      timers: { run: () => step(1, go()) },
      ...changes,
    });
    return protocol({
      name: 'job',
      roles: () => ({ node: { count: 1, role: node }, peer: { count: 1, role: peer } }),
    });
  };
  const common = { about: 'a job runs at startup', faults, properties: [] };
  const withCrashesAfter = (charges: number) =>
    spec(job(), {
      ...common,
      crashing: ['node'],
      bounds: {
        early: atMostOverall(0, ({ node, peer }, { isUp }) =>
          Number(node.some((_, id) => !isUp(id)) && peer.some((count) => count < charges)),
        ),
      },
    });
  const warningsOf = async (subject: Spec) =>
    (await check(subject)).diagnostics.filter(({ code }) => code === 'timers-not-restarted');

  test.each(
    Object.entries({
      initialTimers: spec(job(), common),
      'a timer that initial starts': spec(
        job({ initialTimers: {}, initial: () => step(0, start('run', 1)) }),
        common,
      ),
      'any network': spec(job(), { ...common, network: 'any' }),
      'one of two scopes': spec(job(), { ...common, scopes: { calm: { crash: 0 }, rough: {} } }),
      'a bound that delays the crash': withCrashesAfter(1),
    }),
  )('gets a warning with %s', async (_, subject) => {
    const seen =
      'A process of role node restarts without its initial timer run, because the role has no recover.';
    expect(await warningsOf(subject)).toMatchObject([
      { severity: 'warning', subject: 'node', seen },
    ]);
  });

  test.each(
    Object.entries({
      'the role has recover': spec(job({ recover: (me) => step(me) }), common),
      'the timer is durable': spec(job({ durableTimers: ['run'] }), common),
      'no timer runs initially': spec(job({ initialTimers: {} }), common),
      'only another role crashes': spec(job(), { ...common, crashing: ['peer'] }),
      'crashes are final': spec(job(), { ...common, faults: { crash: 1 } }),
      'a bound prunes every crash': withCrashesAfter(2),
    }),
  )('gets no warning if %s', async (_, subject) => {
    expect(await warningsOf(subject)).toEqual([]);
  });
});

test.each([
  [false, 'holds'],
  [true, 'violated'],
])(
  'a crashed leader still leads, unless the property tests isUp (%s)',
  async (testsIsUp, outcome) => {
    const node = role({
      initial: () => ({ leads: true }),
      actions: { handOver: (me) => me.leads && step({ leads: false }, go()) },
    });
    const peer = role({
      initial: () => ({ leads: false }),
      on: { go: () => step({ leads: true }) },
    });
    const roles = () => ({ node: { count: 1, role: node }, peer: { count: 1, role: peer } });
    const subject = spec(protocol({ name: 'handover', roles }), {
      about: 'a crash loses the handover',
      faults: { crash: 1 },
      crashing: ['node'],
      connections: 'all',
      properties: [
        eventuallyAlways(
          'somebody leads',
          ({ node, peer }, { isUp }) =>
            node.merge(peer).some(({ leads }, id) => leads && (!testsIsUp || isUp(id))),
          { fairness: weak(anyStep) },
        ),
      ],
    });
    expect(await check(subject)).toMatchObject({ outcome });
  },
);

function panic(): never {
  throw new Error('panic');
}
const rules = rulebook({
  mayCommit: (log: number) => log === 1,
  accepts: (count: number) => count === 0,
});
const node = role({
  initial: () => ({ log: 0, commit: 0 }),
  durable: 'everything',
  actions: {
    append: (me) => me.log === 0 && step({ ...me, log: 1 }, go()),
    commit: (me) => rules.mayCommit(me.log) && step({ ...me, commit: 1 }),
  },
  recover: (me) => (me.commit > me.log ? panic() : step(me)),
});
const peer = role({
  initial: () => 0,
  on: { go: (count) => (rules.accepts(count) ? step(1) : panic()) },
});
const roles = () => ({ node: { count: 1, role: node }, peer: { count: 1, role: peer } });
const boot = (restart: number) =>
  spec(protocol({ name: 'boot', rules, roles }), {
    about: 'a node can always boot',
    faults: { crash: 1, restart },
    properties: [
      invariant(
        'commits are logged',
        each('node', ({ log, commit }) => commit <= log),
      ),
    ],
    variants: {
      early: { set: { mayCommit: true }, violates: NO_EXCEPTION },
      rejects: { set: { accepts: false }, violates: NO_EXCEPTION },
    },
  });
const specs = [boot(1)];

describe('a variant that expects an exception', () => {
  test('is caught although an invariant fails first', async () => {
    const { out, code } = await run(['check', 'boot', '--strict'], specs);
    expect(out).toContain('✓ 2 planted bugs caught');
    expect(code).toBe(0);
  });

  test('is missed if nothing throws', async () => {
    expect((await run(['check', 'boot'], [boot(0)])).out).toContain('1 of 2 planted bugs caught');
    const { out } = await run(['check', 'boot', '--variant=early', '--output=junit=-'], [boot(0)]);
    expect(out).toContain('The variant early must violate this property');
  });

  test('has a diagram of the step that throws, and files that replay', async () => {
    const { files } = await run(['check', '--all', '--update'], specs);
    expect(files.get('counterexamples/boot/early.svg')).toMatch(
      /3\. restarts.*>throws an exception/s,
    );
    for (const line of [
      ['check', '--all'],
      ['replay', 'counterexamples/boot/early.json'],
    ])
      expect((await run(line, specs, { files })).code).toBe(0);
  });

  test('shows the message and the replaced rule of that step', async () => {
    const { out } = await run(['check', 'boot', '--variant=rejects'], specs);
    expect(out).not.toContain('the same values');
    expect(
      out.slice(out.indexOf('boot, variant'), out.indexOf('  "no function')).trim(),
    ).toMatchInlineSnapshot(`
      "boot, variant rejects: 1 step, then one that throws
        This variant breaks the rule accepts in step 2.

         1  node  append: log 0 → 1
         2  peer  receives go from node: ✗ accepts(0) returns false instead of true; ✗ throws an exception

        VIOLATED  boot, variant rejects  as expected"
    `);
  });

  test('proves nothing if the original model throws too', async () => {
    const { out } = await run(
      ['check', 'boot', '--variant=early', '--set=duplication=1,crash=0'],
      specs,
    );
    expect(out).toContain('the original model violates it too');
  });

  test.each(['action', 'property'])(
    'a trace has a throwing step only for an action: %s',
    async (thrower) => {
      const model = system({
        name: 'counter',
        define: () =>
          behaviour(
            { n: 0 },
            { add: ({ n }) => (n === 1 && thrower === 'action' ? panic() : { n: 1 }) },
          ),
      });
      const { counterexample } = await check(
        spec(model, {
          about: 'counts',
          properties: [invariant('works', ({ n }) => n === 0 || thrower === 'action' || panic())],
        }),
      );
      expect(counterexample?.property).toBe(NO_EXCEPTION);
      expect(counterexample?.text.includes('2  add: ✗ throws an exception')).toBe(
        thrower === 'action',
      );
    },
  );
});
