import { runInThisContext } from 'node:vm';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import {
  atMost,
  atMostOverall,
  invariant,
  type Spec,
  spec,
  vocabulary,
} from '../../../../checker/index.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../checker/search/check.ts';
import { CoveringSearch } from '../../../../checker/search/covering/search.ts';
import { compile } from '../../../../checker/search/fast-engine/compile.ts';
import { checkCommand, run } from '../../../commands/cli/fake-io.ts';
import { searching } from '../../../reference/agreement.ts';
import { bftQuorum } from './covering-wrong-advice.ts';
import {
  backoff,
  clocks,
  cube,
  election,
  forwarding,
  journal,
  meter,
  switches,
  workers,
} from './drafts.ts';
import { leaderAfterCrash } from './guard-advice.ts';
import { unsyncedCommit } from './no-hint-of-any.ts';
import { poller } from './poller.ts';
import { outbid } from './remedy-hides-livelock.ts';
import { stalePromiseSpec } from './stale-promise.ts';
import { relaySpec } from './uneven-relay.ts';

async function report(draft: Spec, states = 400, options: readonly string[] = []) {
  const { out, err } = await checkCommand(draft, '--max-states', `${states}`, ...options);
  return out + err;
}

const unwrap = (text: string) => text.replaceAll(/\s+/g, ' ');

/** The lines to paste of each next step. */
const stepsIn = (text: string) =>
  Array.from(text.matchAll(/^ {2}(?:Next step|Or): .*?\n((?: {6}[^\n]*\n)+)/gms), ([, code = '']) =>
    code.trim(),
  );

const stepWith = (text: string, part: string) =>
  stepsIn(text).find((code) => code.includes(part)) ?? expect.fail(text);

const optionsOf = (command: string) =>
  command
    .replace(/.* -- /, '')
    .replaceAll('"', '')
    .split(' ');

/** The fields that result from pasting code into an object. */
const paste = (code: string): { bounds?: object } =>
  runInThisContext(`(atMost, atMostOverall) => ({ ${code} })`)(atMost, atMostOverall);

test.each<[string, (fields: object) => Spec, string]>([
  ['growing terms', (fields) => election({ maxTerm: Infinity }, fields), '(me) => me.term)'],
  ['retransmissions', (fields) => election({ resends: true }, fields), "equalMessages: 'merged'"],
  ['both', (fields) => election({ maxTerm: Infinity, resends: true }, fields), 'me.term'],
  ['disconnect notices', poller, "equalMessages: 'merged'"],
  ['undeclared symmetry', workers, 'symmetric: true'],
  ['a large fixed count', (fields) => workers({ count: 6, ...fields }, true), 'count: 2'],
  ['a number in a message', forwarding, 'Object(message).hops'],
  ['a history', switches, 'history.size'],
  ['a state machine', clocks, 'state.clock.values()'],
])('the step for %s, pasted as it is, lets the search finish', async (_, draft, expected) => {
  const code = stepWith(await report(draft({})), expected);
  expect(await report(draft(paste(code)), 4000)).toContain('  HOLDS  ');
});

test('the first step for a broken Paxos leads to its bug, and its unlike proposers get no symmetry', async () => {
  const steps = stepsIn(await report(stalePromiseSpec, 5000));
  expect(steps).not.toContain('symmetric: true,');
  expect(optionsOf(steps[0]!)).toEqual(['--set', 'network=any']);
  expect(await report(stalePromiseSpec, 5000, optionsOf(steps[0]!))).toContain('  VIOLATED  ');
});

test('there are at most three steps, and those that cannot hide a bug come first', async () => {
  const draft = election({ nodes: 3, resends: true, readsNetwork: false }, {});
  expect(stepsIn(await report(draft, 3000))).toEqual([
    'npm run check election -- --set network=any',
    'symmetric: true,',
    "equalMessages: 'merged',",
  ]);
});

test('pending notices are named as the part that grows', async () => {
  expect(await report(poller({}))).toMatch(/pending disconnect notices .* rose/);
});

test('the steps respect --symmetry off', async () => {
  const off = ['--symmetry', 'off'];
  const options = optionsOf(stepWith(await report(relaySpec, 500, off), '--sweep'));
  expect(options.join(' ')).toBe('--sweep runners=2,3 --max-seconds 30 --symmetry off');
  expect((await checkCommand(relaySpec, ...options)).text).toMatch(/2 holds 110 .*3 holds 1,100/);
  expect(await report(workers({}), 400, off)).not.toContain('symmetric: true');
});

test('a sweep respects assume, and replaces the --set of its setting', async () => {
  const assume = ({ nodes }: { nodes: number }) => nodes % 2 === 1;
  const text = await report(election({ nodes: 3 }, { assume }), 50, ['--set', 'nodes=7']);
  expect(optionsOf(stepWith(text, '--sweep')).join(' ')).toBe('--sweep nodes=3,5 --max-seconds 30');
});

describe('network=any', () => {
  test('is not named if a property reads the network', async () => {
    expect(await report(election({ resends: true }, {}))).not.toContain('network=any');
  });

  test.each([true, false])('is named unless an action reads a timer: %s', async (readsTimer) => {
    const { role, protocol, step, sendAll } = vocabulary<{ kind: 'ping' }, 'node', 'quiet'>();
    const node = role({
      initial: () => 0,
      timers: { quiet: (me) => step(me) },
      actions: {
        ping: (me, { peers, isRunning }) =>
          !(readsTimer && isRunning('quiet')) && step(me, sendAll(peers, { kind: 'ping' })),
      },
      on: { ping: () => step(1) },
    });
    const model = protocol({ name: 'pings', roles: () => ({ node: { count: 2, role: node } }) });
    const draft = spec(model, { about: 'pings', properties: [invariant('true', () => true)] });
    expect((await report(draft)).includes('network=any')).toBe(!readsTimer);
  });

  test('is named once during a long search', async () => {
    let now = performance.now();
    const clock = vi.spyOn(performance, 'now').mockImplementation(() => now);
    onTestFinished(() => clock.mockRestore());
    const onSlice = () => {
      now += 1000;
    };
    const draft = election({ resends: true, readsNetwork: false }, {});
    const { err } = await run(['check', draft.name, '--max-states', '2000'], [draft], {
      check: (scope, options) => checkConfiguration(scope, { ...options, onSlice }),
    });
    expect(err.match(/network=any/g)).toHaveLength(1);
  });
});

test('parts are bounded one at a time, and none twice', async () => {
  expect((await report(meter, 100)).match(/atMostOverall/g)).toHaveLength(1);
  const first = paste(stepWith(await report(journal({})), 'bounds'));
  const second = paste(`bounds: { ${stepWith(await report(journal(first)), 'atMost')} }`);
  expect(Object.keys({ ...first.bounds, ...second.bounds }).sort()).toEqual([
    'maxNodeLogLength',
    'maxNodeStatisticsReads',
  ]);
});

test('a bound fits the values of a delay that doubles', async () => {
  expect(await report(backoff({}))).toContain("atMost(400, 'node', (me) => me.delay)");
});

test('small numbers are not blamed', async () => {
  const text = await report(unsyncedCommit, 150);
  expect(text).toMatch(/ask messages in flight +\d+ values/);
  expect(text).not.toMatch(/node\..*rose|atMost/);
});

test('a search whose new states are falling is nearly done, and needs no other advice', async () => {
  const text = unwrap(await report(cube, 1250));
  expect(text).toContain('probably nearly done: raise the limit');
  expect(text).not.toMatch(/Next step|rose repeatedly|guided|reduce the state space/);
  expect(await report(cube, 300)).not.toContain('nearly done');
});

test('a maximum that is reached at once is not called growing', async () => {
  const text = await report(backoff({}), 3000);
  expect(text).toMatch(/node.delay .* rose repeatedly/);
  expect(text).toMatch(/node.phase +at least 4 values\n/);
});

test('an unfinished covering search names the sets of votes', async () => {
  const text = await report(bftQuorum, 3);
  expect(text).toMatch(/validator\.prepares\.[AB] +at least \d+ values/);
  expect(text).not.toContain('--set network=any');
  expect(text).not.toContain('exactly-once');
});

test('the count of covering states does not fall when the search restarts', () => {
  const configuration = configure(bftQuorum, { set: { n: 4 } });
  const compiled = compile(configuration, searching('bfs'));
  const goal = { maxStates: Infinity, isEnough: () => false };
  const search = new CoveringSearch(compiled, compiled.protocol!, configuration, goal);
  let highest = 0;
  for (const _ of search.run()) {
    expect(search.states).toBeGreaterThanOrEqual(highest);
    highest = search.states;
    if (search.store.stored < highest) break;
  }
  expect(search.store.stored).toBeLessThan(highest);
});

test('the advice for liveness under a bound does not weaken the property', async () => {
  const text = unwrap(await report(leaderAfterCrash));
  expect(text).toMatch(/may be a livelock.*rising\(\)/);
  expect(text).not.toMatch(/a guard|leadsTo/);
});

test('a counter that grows under a liveness property may be a livelock, which no bound hides', async () => {
  const text = await report(outbid, 100);
  expect(unwrap(text)).toMatch(/node.epoch grows forever, this may be a livelock.*rising/);
  expect(text).not.toMatch(/atMost|symmetric: true/);
  expect(text).not.toContain('leadsTo');
});
