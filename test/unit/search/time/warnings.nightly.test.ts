import { describe, expect, test } from 'vitest';
import {
  anyStep,
  each,
  eventually,
  type Spec,
  spec,
  vocabulary,
  weak,
} from '../../../../checker/index.ts';
import { range } from '../../../../checker/language/collections.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import type { SpecSettings } from '../../../../checker/language/spec/variant.ts';
import { checkConfiguration } from '../../../../checker/search/check.ts';
import { searching } from '../../../oracles/reference/agreement.ts';
import { checkCommand } from '../../commands/cli/fake-io.ts';
import { frozenTime } from './frozen-time.ts';
import { noFailover } from './no-failover.ts';

type Message = { kind: 'ping' | 'pong' };
const { role, protocol, step, send, start, stop } = vocabulary<Message, 'node', 'round' | 'poll'>();
const [PING, PONG] = [{ kind: 'ping' }, { kind: 'pong' }] as const;

type Definition<Local> = Parameters<typeof role<Local>>[0];

const alone = <Local>(definition: Definition<Local>) =>
  protocol({ name: 'timed', roles: () => ({ node: { count: 1, role: role<Local>(definition) } }) });

/** What the warnings with a code say after a pass. The purpose `folding` has all detectors, but no audit. */
async function seen(code: string, of: Spec, set: SpecSettings = {}) {
  const options = searching('bfs', { purpose: 'folding', symmetry: true });
  const { outcome, findings = [] } = await checkConfiguration(configure(of, { set }), options);
  expect(outcome).toBe('holds');
  return findings.filter((finding) => finding.code === code).map((finding) => finding.seen);
}

async function strictWarning(of: Spec) {
  const { code, text } = await checkCommand(of, '--strict');
  expect(code).toBe(1);
  return text.match(/\[[\w-]+: .*?checking-timeouts\.md\./)?.[0];
}

const stops = <Local>(definition: Definition<Local>, set: SpecSettings = {}) =>
  seen(
    'time-stops',
    spec(alone(definition), { about: '', synchronous: true, properties: [] }),
    set,
  );
const echo: Definition<number> = {
  initial: ({ self }) => step(0, start('round', 2), send(self, PING)),
  on: { ping: (me, { from }) => step(me, send(from, PING)) },
  timers: { round: (me) => step(me) },
};

describe('time-stops', () => {
  test('names the timers, the exchange and the steps that lead there', async () => {
    expect(await strictWarning(frozenTime)).toMatchInlineSnapshot(
      `"[time-stops: frozen-time] Time can stop while the timers lease of primary and takeover of standby are running: unless an action or a fault intervenes, only "receive batch" and "receive fetch" can happen, forever. The steps that lead there: (1) primary: stream. A tick waits for this exchange to end, so no timeout was checked during it. Set a latency, or wait for a timer of at least one tick between rounds. See "When time stops" in docs/how-to/checking-timeouts.md."`,
    );
  });

  test('can be accepted', async () => {
    const accepted = { ...frozenTime, accept: { 'time-stops': 'it is known' } };
    expect((await checkCommand(accepted, '--strict')).code).toBe(0);
  });

  test('sees an exchange that changes nothing, which any latency ends', async () => {
    expect(await stops<number>(echo)).toEqual([expect.stringContaining('only "receive ping" can')]);
    expect(await stops<number>(echo, { maxLatency: 1 })).toEqual([]);
  });

  test('sees a timer of 0 ticks that restarts itself, whatever the latency', async () => {
    const polling = {
      initial: () => step(0, start('round', 2), start('poll', 1)),
      timers: { round: (me: number) => step(me), poll: (me: number) => step(me, start('poll', 0)) },
    };
    expect(await stops(polling, { latency: 1 })).toMatchInlineSnapshot(`
      [
        "Time can stop while the timer round of node is running: unless an action or a fault intervenes, only "timer poll" can happen, forever. The steps that lead there: (1) a tick passes.",
      ]
    `);
  });

  test('ignores an exchange that can end, or that holds up no timer', async () => {
    expect(
      await stops<number>({
        ...echo,
        on: { ping: (me, { from }) => [step(me, send(from, PING)), step(1)] },
      }),
    ).toEqual([]);
    expect(
      await stops<number>({
        ...echo,
        on: { ping: (me, { from }) => step(me, send(from, PING), stop('round')) },
      }),
    ).toEqual([]);
  });

  test('counts neither an action nor a fault as a way out', async () => {
    const on: NonNullable<Definition<number>['on']> = {
      ping: (me, { from }) => me === 0 && step(me, send(from, PING)),
    };
    expect(
      await stops<number>({ ...echo, on, actions: { quit: () => step(1) } }, { loss: 1 }),
    ).toHaveLength(1);
  });
});

describe('time-stops in larger models', () => {
  /** Each round has an exchange, which continues for `length(round)` replies. The lanes multiply the states. */
  const inRounds = (lanes: number, length: (round: number) => number) =>
    stops<{ lane: number; round: number; left: number }>({
      initial: () =>
        range(0, lanes).map((lane) => step({ lane, round: 0, left: 0 }, start('round', 1))),
      timers: {
        round(me, { self }) {
          const round = (me.round + 1) % 200;
          return step({ ...me, round, left: length(round) }, start('round', 1), send(self, PING));
        },
      },
      on: {
        ping: (me, { from }) => step(me, send(from, PONG)),
        pong: (me, { from }) =>
          me.left !== 0 && step({ ...me, left: Math.max(-1, me.left - 1) }, send(from, PING)),
      },
    });
  const ENDLESS = -1;

  test('finds an exchange that can begin only in round 150, beyond the first 5,000 states', async () => {
    expect(await inRounds(12, (round) => (round === 150 ? ENDLESS : 0))).toMatchInlineSnapshot(`
      [
        "Time can stop while the timer round of node is running: unless an action or a fault intervenes, only "receive ping" and "receive pong" can happen, forever. The last 10 of the 598 steps that lead there: (589) a tick passes; (590) node: timer round fires; (591) node: receives ping from node; (592) node: receives pong from node; (593) a tick passes; (594) node: timer round fires; (595) node: receives ping from node; (596) node: receives pong from node; (597) a tick passes; (598) node: timer round fires.",
      ]
    `);
  });

  test('finds it in a small model even if the same handlers have finite exchanges before', async () => {
    expect(await inRounds(1, (round) => (round === 150 ? ENDLESS : 2))).toHaveLength(1);
    expect(await inRounds(1, () => 2)).toEqual([]);
  });

  test('works with symmetry', async () => {
    const node = role<boolean>({
      initial: () => step(false, start('round', 1)),
      actions: {
        serve: (served, { peers }) => !served && peers.map((to) => step(true, send(to, PING))),
      },
      on: { ping: (me, { from }) => step(me, send(from, PING)) },
      timers: { round: (me) => step(me) },
    });
    const model = protocol({
      name: 'timed',
      roles: () => ({ node: { count: 3, role: node, symmetric: true } }),
    });
    expect(
      await seen('time-stops', spec(model, { about: '', synchronous: true, properties: [] })),
    ).toEqual([expect.stringMatching(/lead there: \(1\) node-\d: serve\.$/)]);
  });
});

describe('goal-undone', () => {
  type Phase = 'idle' | 'busy' | 'done';
  const undone = (definition: Definition<Phase>, set: SpecSettings) =>
    seen(
      'goal-undone',
      spec(alone<Phase>(definition), {
        about: '',
        synchronous: true,
        properties: [
          eventually(
            'it is busy',
            each('node', (at) => at === 'busy'),
            { fairness: weak(anyStep, 'restart') },
          ),
        ],
      }),
      set,
    );
  const CRASH = { crash: 1, restart: 1 };
  const initial = () => 'busy' as const;

  test('names the fault and the steps that lead there', async () => {
    expect(await strictWarning(noFailover)).toMatchInlineSnapshot(
      `"[goal-undone: a live node leads] After a fault (node-2: crashes), "a live node leads" becomes false again, and a fair execution never restores it. The steps that lead there: (1) a tick passes; (2) node-1: timer backoff fires; (3) node-2: receives claim from node-1; (4) node-2: timer backoff fires; (5) node-1: receives claim from node-2; (6) a tick passes; (7) node-2: timer listen fires; (8) node-1: receives elected from node-2; (9) node-2: crashes. The operator eventually requires its goal only once, so this pass says nothing about recovery. If the goal must be restored, use eventuallyAlways or alwaysEventually. See "Does it recover?" in docs/how-to/checking-timeouts.md."`,
    );
  });

  test('is silent if the goal is restored', async () => {
    expect(
      await undone(
        { initial, recover: () => step('idle'), actions: { work: () => step('busy') } },
        CRASH,
      ),
    ).toEqual([]);
    expect(await undone({ initial, recover: () => step('idle') }, CRASH)).toHaveLength(1);
  });

  test('is silent if the goal can also pass without faults', async () => {
    const actions = { finish: (at: Phase) => at === 'busy' && step<Phase>('done') };
    expect(await undone({ initial, recover: () => step('idle'), actions }, CRASH)).toEqual([]);
  });

  test('warns if a goal that otherwise keeps returning is lost for good', async () => {
    const actions = {
      toggle: (at: Phase) => at !== 'done' && step<Phase>(at === 'busy' ? 'idle' : 'busy'),
    };
    expect(await undone({ initial, recover: () => step('done'), actions }, CRASH)).toHaveLength(1);
  });

  test('sees a lease that ends some ticks after its renewal was lost', async () => {
    const lease: Definition<Phase> = {
      initial: () => step('busy', start('round', 2), start('poll', 1)),
      timers: { poll: (at, { self }) => step(at, send(self, PING)), round: () => step('done') },
      on: { ping: (at) => step(at, start('round', 2), start('poll', 1)) },
    };
    expect(await undone(lease, { loss: 1 })).toMatchInlineSnapshot(`
      [
        "After a fault (node: the network loses ping from node), "it is busy" becomes false again, and a fair execution never restores it. The steps that lead there: (1) a tick passes; (2) node: timer poll fires; (3) node: the network loses ping from node; (4) a tick passes; (5) node: timer round fires.",
      ]
    `);
    expect(await undone(lease, { duplication: 1 })).toEqual([]);
  });
});
