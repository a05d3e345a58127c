import { runInThisContext } from 'node:vm';
import { expect, test } from 'vitest';
import {
  anyStep,
  atMost,
  atMostOverall,
  leadsTo,
  messagesInFlight,
  type Spec,
  some,
  spec,
  weak,
} from '../../../checker/index.ts';
import { configure } from '../../../checker/language/spec/configuration.ts';
import { CoveringSearch } from '../../../checker/search/covering/search.ts';
import { compile } from '../../../checker/search/fast-engine/compile.ts';
import { run } from '../../commands/cli/fake-io.ts';
import { searching } from '../../reference/agreement.ts';
import { bftQuorum } from './covering-wrong-advice.ts';
import { backoff, clocks, election, forwarding, journal, switches, workers } from './drafts.ts';
import { leaderAfterCrash, model } from './guard-advice.ts';
import { unsyncedCommit } from './no-hint-of-any.ts';

async function report(one: Spec, states = 400, options: readonly string[] = []) {
  const { out, err } = await run(
    ['check', one.name, '--max-states', `${states}`, ...options],
    [one],
  );
  return out + err;
}

/** The fields that result from pasting code into an object. */
const paste = (code: string): object =>
  runInThisContext(`(atMost, atMostOverall, messagesInFlight) => ({ ${code} })`)(
    atMost,
    atMostOverall,
    messagesInFlight,
  );

const faults = { crash: 9, restart: 9, loss: 9, duplication: 2 };

test.each<[string, (fields: object) => Spec, string]>([
  ['growing terms', (fields) => election({ maxTerm: Infinity }, fields), '(me) => me.term)'],
  ['retransmissions', (fields) => election({ resends: true }, fields), "equalMessages: 'merged'"],
  ['both', (fields) => election({ maxTerm: Infinity, resends: true }, fields), 'me.term'],
  ['large fault budgets', (fields) => election({}, { faults, ...fields }), '--set crash='],
  ['too many processes', (fields) => election({ nodes: 5 }, fields), '--set nodes='],
  ['undeclared symmetry', workers, 'symmetric: true'],
  ['a large fixed count', (fields) => workers({ count: 6, ...fields }, true), 'count: 3'],
  ['a log and a counter', journal, "atMost(8, 'node', (me) => me.log.length)"],
  ['a delay that doubles', backoff, '(me) => me.delay)'],
  ['a number in a message', forwarding, 'Object(message).hops'],
  ['a history', switches, 'history.size'],
  ['a state machine', clocks, 'state.clock.values()'],
])('the first remedy for %s, applied literally, gives a pass', async (_, draft, expected) => {
  const text = await report(draft({}));
  const remedy = /Remedy 1:[\s\S]*?\n((?: {6}.*\n)+)/.exec(text)?.[1] ?? text;
  expect(remedy).toContain(expected);
  expect(text).not.toContain('Remedy 4');
  const options = remedy.split(' -- ')[1]?.trim().split(' ');
  expect(await report(draft(options ? {} : paste(remedy)), 400, options)).toContain('  HOLDS  ');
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

test('a finite protocol is offered network=any, and its small numbers are not blamed', async () => {
  const text = await report(unsyncedCommit, 150);
  expect(text).toContain('--set network=any');
  expect(text).toMatch(/ask messages in flight +\d+ values/);
  expect(text).not.toMatch(/node\..*rose|atMost/);
});

test('an unfinished covering search names the sets of votes', async () => {
  const text = await report(bftQuorum, 3);
  expect(text).toMatch(/validator\.prepares\.[AB] +at least \d+ values/);
  expect(text).toContain('--set n=4');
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

test('the advice for liveness under a bound leads to a pass', async () => {
  const text = (await report(leaderAfterCrash)).replaceAll(/\s+/g, ' ');
  expect(text).toContain('Keep the bound, and write the property as a leadsTo');
  expect(text).not.toContain('a guard');
  const advised = spec(model, {
    about: 'a leader after a crash',
    faults: { crash: 1 },
    bounds: { term: atMost(3, 'node', ({ term }) => term) },
    properties: [
      leadsTo(
        'a node leads',
        () => true,
        some('node', ({ leads, term }) => leads || term === 3),
        { fairness: weak(anyStep) },
      ),
    ],
  });
  expect(await report(advised)).toContain('  HOLDS  ');
});
