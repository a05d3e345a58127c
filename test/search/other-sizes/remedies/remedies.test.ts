import { describe, expect, test } from 'vitest';
import type { Spec } from '../../../../checker/index.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { CoveringSearch } from '../../../../checker/search/covering/search.ts';
import { compile } from '../../../../checker/search/fast-engine/compile.ts';
import { slateSpec } from '../../../bench/models/slate-spec.ts';
import { searching } from '../../../reference/agreement.ts';
import { bftQuorum } from './covering-wrong-advice.ts';
import {
  backoff,
  clocks,
  election,
  forbiddenElection,
  forwarding,
  journal,
  meter,
  relay,
  switches,
  workers,
} from './drafts.ts';
import { leaderAfterCrash } from './guard-advice.ts';
import { unsyncedCommit } from './no-hint-of-any.ts';
import { outbid } from './remedy-hides-livelock.ts';
import { paste, remedyIn, report, unwrap } from './reports.ts';
import { simplex } from './simplex.ts';

const faults = { crash: 9, restart: 9, loss: 9, duplication: 2 };

test.each<[string, (fields: object) => Spec, string]>([
  ['growing terms', (fields) => election({ maxTerm: Infinity }, fields), '(me) => me.term)'],
  ['retransmissions', (fields) => election({ resends: true }, fields), "equalMessages: 'merged'"],
  ['both', (fields) => election({ maxTerm: Infinity, resends: true }, fields), 'me.term'],
  ['large fault budgets', (fields) => election({}, { faults, ...fields }), '--set crash='],
  ['too many processes', (fields) => election({ nodes: 5 }, fields), '--set nodes='],
  ['undeclared symmetry', workers, 'symmetric: true'],
  ['a large fixed count', (fields) => workers({ count: 6, ...fields }, true), 'count: 3'],
  ['a log and a counter', journal, '(me) => me.log.length)'],
  ['a delay that doubles', backoff, '(me) => me.delay)'],
  ['a number in a message', forwarding, 'Object(message).hops'],
  ['a history', switches, 'history.size'],
  ['a state machine', clocks, 'state.clock.values()'],
])('the remedy for %s, applied literally, gives a pass', async (_, draft, expected) => {
  const text = await report(draft({}));
  const { remedy, code, options } = remedyIn(text);
  expect(remedy).toContain(expected);
  expect(await report(draft(paste(code)), 400, options)).toContain('  HOLDS  ');
});

test('a remedy that Holds would reject is not offered', async () => {
  const asymmetric = await report(workers({}, true), 200);
  expect(asymmetric).toContain('INCONCLUSIVE');
  expect(asymmetric).not.toContain('symmetric: true');
  expect(asymmetric).not.toContain('network=any');
  const assume = ({ nodes }: { nodes: number }) => nodes > 3;
  const text = await report(election({ nodes: 5 }, { assume }), 200);
  expect(text.match(/--set nodes=\d/g)).toEqual(['--set nodes=4']);
});

test('a maximum that is reached at once is not called growing', async () => {
  const text = await report(backoff({}), 3000);
  expect(text).toMatch(/node.delay .* rose repeatedly/);
  expect(text).toMatch(/node.phase +at least 4 values\n/);
});

test('no remedy is offered whose trial did not finish, and small numbers are not blamed', async () => {
  const text = await report(unsyncedCommit, 150);
  expect(unwrap(text)).toMatch(/found no remedy.*--for 10m/);
  expect(text).toMatch(/ask messages in flight +\d+ values/);
  expect(text).not.toMatch(/node\..*rose|atMost/);
});

test('an unfinished covering search names the sets of votes', async () => {
  const text = await report(bftQuorum, 3);
  expect(text).toMatch(/validator\.prepares\.[AB] +at least \d+ values/);
  expect(text).toContain('found no remedy');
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

test('a counter that grows under a liveness property may be a livelock, which no remedy hides', async () => {
  const text = await report(outbid, 100);
  expect(unwrap(text)).toMatch(/node.epoch grows forever, this may be a livelock.*rising/);
  expect(text).not.toContain('Remedy:');
  expect(text).not.toContain('leadsTo');
});

describe('a trial that finds a violation', () => {
  test('may be of another design if its trace does not replay, and its command shows it', async () => {
    const draft = relay(({ laps, runners }) => laps >= 2 && runners >= 2);
    const text = await report(draft, 100);
    expect(text).toContain('  INCONCLUSIVE  ');
    expect(unwrap(text)).toMatch(/violated "no false finish"\. Its trace does not replay/);
    expect(text).not.toContain('Remedy:');
    const { options } = remedyIn(text, 'A trial with');
    expect(await report(draft, 100, options)).toContain('  VIOLATED  ');
  });

  test('is a bug if its trace replays with the declared fault budgets, and no pass hides it', async () => {
    const text = await report(forbiddenElection, 12);
    expect(unwrap(text)).toMatch(/INCONCLUSIVE.*A trial with .*crash=0.* so this is a bug/);
    expect(text).not.toContain('Remedy:');
  });

  test('is shown beside a smaller one that passes', async () => {
    const text = await report(
      relay(({ laps }) => laps >= 4),
      150,
    );
    expect(remedyIn(text, 'A trial with').options).toEqual([
      '--set',
      'runners=3',
      '--set',
      'laps=4',
    ]);
    expect(remedyIn(text).options).toEqual(['--set', 'runners=4', '--set', 'laps=2']);
  });

  test('can follow a covering search', async () => {
    const text = await report(simplex, 250, ['--variant', 'two']);
    expect(unwrap(text)).toMatch(/INCONCLUSIVE.*A trial with rounds=[12] violated "no fork"/);
  });

  test.each([[[]], [['--variant', 'longer']]])('respects assume, with %j', async (options) => {
    const assume = ({ runners }: { runners: number }) => runners % 2 === 0 && runners > 2;
    const variants = { longer: { set: { laps: 7 }, violates: 'no false finish' } };
    const draft = relay(({ runners }) => runners <= 4, { assume, variants });
    expect(remedyIn(await report(draft, 100, options), 'A trial with').options).toContain(
      'runners=4',
    );
  });
});

test('no remedy removes a fault that the search has taken', async () => {
  const text = await report(election({ readsNetwork: false }, { faults }), 40);
  expect(remedyIn(text).options).toEqual(['--set', 'network=any']);
  expect(await report(election({}, {}), 40)).toContain('  HOLDS  ');
});

describe('if messages are the largest parts of the state', () => {
  const resending = (readsNetwork: boolean) => election({ resends: true, readsNetwork }, {});

  test('network=any is tried first', async () => {
    const { options } = remedyIn(await report(resending(false), 100));
    expect(options).toEqual(['--set', 'network=any']);
  });

  test('it is combined with lower settings', async () => {
    const draft = election({ nodes: 6, readsNetwork: false }, { faults });
    const { options } = remedyIn(await report(draft, 40));
    expect(options?.join(' ')).toMatch(/nodes=\d.*network=any/);
    expect(await report(draft, 40, options)).toContain('  HOLDS  ');
  });

  test('it is named without a trial too', async () => {
    const text = await report(resending(false), 100, ['--max-depth', '50']);
    expect(unwrap(text)).toMatch(/network=any may take far fewer states.*It was not tried/);
    const { options } = remedyIn(text, 'Messages in flight');
    expect(await report(resending(false), 100, options)).toContain('  HOLDS  ');
  });

  test('it is not named if a property reads the network', async () => {
    expect(await report(resending(true), 100)).not.toContain('network=any');
  });
});

test('of two numbers that grow together, only one is bounded', async () => {
  expect((await report(meter, 100)).match(/atMostOverall/g)).toHaveLength(1);
});

test('no remedy leaves only one of a kind', async () => {
  // Two runners with two laps have nine states.
  expect(
    await report(
      relay(() => false),
      8,
    ),
  ).toContain('found no remedy');
  expect(
    await report(
      relay(() => false),
      10,
    ),
  ).toContain('--set runners=2 --set laps=2');
});

test('a finite design gets no bound that cuts off its behaviour', async () => {
  const text = await report({ ...slateSpec, scopes: {} }, 3000);
  expect(text).toContain('rose repeatedly');
  expect(unwrap(text)).toMatch(/found no remedy.*too many interleavings.*--for 10m/);
});
