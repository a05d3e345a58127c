import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { invariant, type Spec, spec, vocabulary } from '../../../../../checker/index.ts';
import { configure } from '../../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../../checker/search/check.ts';
import { CoveringSearch } from '../../../../../checker/search/covering/search.ts';
import { compile } from '../../../../../checker/search/fast-engine/compile.ts';
import { searching } from '../../../../oracles/reference/agreement.ts';
import { checkCommand, run } from '../../../commands/cli/fake-io.ts';
import { bftQuorum } from './covering-wrong-advice.ts';
import { backoff, cube, election, workers } from './drafts.ts';
import { unsyncedCommit } from './no-hint-of-any.ts';
import { stalePromiseSpec } from './stale-promise.ts';
import { relaySpec } from './uneven-relay.ts';

async function report(draft: Spec, states = 400, options: readonly string[] = []) {
  const { out, err } = await checkCommand(draft, '--max-states', `${states}`, ...options);
  return out + err;
}

const unwrap = (text: string) => text.replaceAll(/\s+/g, ' ');

/** The command of each next step. */
const stepsIn = (text: string): readonly string[] => text.match(/(?<=^ {6})npm run .*/gm) ?? [];

const stepWith = (text: string, part: string) =>
  stepsIn(text).find((code) => code.includes(part)) ?? expect.fail(text);

const optionsOf = (command: string) =>
  command
    .replace(/.* -- /, '')
    .replaceAll('"', '')
    .split(' ');

test('symmetry is named until it is declared, and lets the search finish', async () => {
  expect(unwrap(await report(workers({})))).toContain('symmetric: true');
  expect(await report(workers({ symmetric: true }), 50)).not.toContain('interchangeable');
  expect(await report(workers({ symmetric: true }))).toContain('  HOLDS  ');
});

test('the first step for a broken Paxos leads to its bug, and its unlike proposers get no symmetry', async () => {
  const text = await report(stalePromiseSpec, 5000);
  const steps = stepsIn(text);
  expect(text).not.toContain('interchangeable');
  expect(optionsOf(steps[0]!)).toEqual(['--set', 'network=any']);
  expect(await report(stalePromiseSpec, 5000, optionsOf(steps[0]!))).toContain('  VIOLATED  ');
});

test('the steps that cannot hide a bug come first', async () => {
  const draft = election({ nodes: 3, maxTerm: 3, readsNetwork: false }, {});
  expect(await report(draft, 3000)).toMatch(/network=any.*interchangeable.*--sweep/s);
});

test('the steps respect --symmetry off', async () => {
  const off = ['--symmetry', 'off'];
  const options = optionsOf(stepWith(await report(relaySpec, 500, off), '--sweep'));
  expect(options.join(' ')).toBe('--sweep runners=2,3 --max-seconds 30 --symmetry off');
  expect((await checkCommand(relaySpec, ...options)).text).toMatch(/2 holds 110 .*3 holds 1,100/);
  expect(await report(workers({}), 400, off)).not.toContain('interchangeable');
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

  test.each([true, false])(
    'is in the notice of a long search if it is in the report: %s',
    async (isNamed) => {
      let now = performance.now();
      const clock = vi.spyOn(performance, 'now').mockImplementation(() => now);
      onTestFinished(() => clock.mockRestore());
      const onSlice = () => {
        now += 1000;
      };
      const draft = election({ nodes: 4, readsNetwork: !isNamed }, {});
      const { out, err } = await run(['check', draft.name, '--max-states', '9000'], [draft], {
        check: (scope, options) => checkConfiguration(scope, { ...options, onSlice }),
      });
      expect(out.includes('network=any')).toBe(isNamed);
      expect(err.match(/network=any/g) ?? []).toHaveLength(isNamed ? 1 : 0);
    },
  );
});

test('small numbers are not blamed', async () => {
  const text = await report(unsyncedCommit, 150);
  expect(text).toMatch(/ask messages in flight +\d+ values/);
  expect(text).not.toMatch(/node\..*rose|kept growing/);
});

test('a search whose new states are falling is nearly done, and needs no other advice', async () => {
  const text = unwrap(await report(cube, 1250));
  expect(text).toContain('probably nearly done: raise the limit');
  expect(text).not.toMatch(/kept growing|rose repeatedly|guided|reduce the state space/);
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
  const search = new CoveringSearch(compiled, configuration, goal);
  let highest = 0;
  for (const _ of search.run()) {
    expect(search.states).toBeGreaterThanOrEqual(highest);
    highest = search.states;
    if (search.attempt.store.stored < highest) break;
  }
  expect(search.attempt.store.stored).toBeLessThan(highest);
});
