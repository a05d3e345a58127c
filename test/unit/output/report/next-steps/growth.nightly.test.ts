import { List } from 'immutable';
import { expect, onTestFinished, test, vi } from 'vitest';
import {
  atMost,
  atMostOverall,
  behaviour,
  eventually,
  invariant,
  messagesInFlight,
  rising,
  type Spec,
  spec,
  system,
  vocabulary,
} from '../../../../../checker/index.ts';
import { checkConfiguration } from '../../../../../checker/search/check.ts';
import { checkCommand, run } from '../../../commands/cli/fake-io.ts';
import { boundedTerms } from '../cases/bounded-terms.ts';
import { copies } from '../cases/endless-versions.ts';
import { jobSpec } from '../cases/growing-object.ts';
import { bounded } from '../cases/growth-of-a-bounded-field.ts';
import { optionalBatch } from '../cases/optional-batch.ts';
import { lockSpec } from '../cases/program-counter.ts';
import { clocks, election, forwarding, meter, switches } from './drafts.ts';
import { poller } from './poller.ts';
import { outbid } from './remedy-hides-livelock.ts';

test.each<[string, Spec, number]>([
  ['used to 99 and billed to 99', meter, 100],
  ['server.stood to ', boundedTerms, 100],
  ['pc[] to 5', lockSpec, 400],
  ['the size of writer.batch to ', optionalBatch, 300],
  ['jobs (number of keys) to ', jobSpec, 300],
  ['copies of one message in flight to ', election({ resends: true }, {}), 400],
  ['pending disconnect notices to ', poller({}), 100],
  ['any message.hops to ', forwarding({}), 100],
  ['the size of history to ', switches({}), 100],
  ['clock[] to 13', clocks({}), 100],
  ['node.epoch to 99', outbid, 100],
])('the report states "%s", and writes no bound', async (growth, draft, states) => {
  const { text, code } = await checkCommand(draft, `--max-states=${states}`);
  expect(text).toContain(`kept growing: ${growth}`);
  expect(text).toMatch(/will never end.*state-space-explosion.md#bounding-a-model/);
  expect(text).not.toMatch(/atMost|grows forever|livelock/);
  expect(text.includes('equalMessages=merged')).toBe(growth.startsWith('copies'));
  expect(code).toBe(3);
});

test('an endless counter comes before network=any, which does not bound it', async () => {
  const { text } = await checkCommand(copies, '--max-states=1000');
  expect(text).toMatch(
    /growing: .*primary.version to \d+.*network=any .*does not bound .*primary.version/,
  );
});

test('growth is not mentioned once every property is violated', async () => {
  const draft = clocks({ properties: [eventually('it ends', () => false)] });
  const { text, code } = await checkCommand(draft, '--max-states=100');
  expect(text).toContain('stopped at the limit');
  expect(text).not.toMatch(/growing|frontier|Largest parts/);
  expect(code).toBe(1);
});

test.each(['dfs', 'bfs'])('only an unfinished dfs names breadth-first search: %s', async (name) => {
  const { text } = await checkCommand(meter, '--max-states=100', `--strategy=${name}`);
  expect(/--strategy bfs.*kept growing/.test(text)).toBe(name === 'dfs');
});

/** Runs a check in which each block of states takes some time. */
function checkSlowly(draft: Spec, milliseconds = 1000) {
  let now = performance.now();
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => now);
  onTestFinished(() => clock.mockRestore());
  return run(['check', draft.name, '--max-states=2000'], [draft], {
    check: (scope, own) =>
      checkConfiguration(scope, {
        ...own,
        onSlice: () => {
          now += milliseconds;
        },
      }),
  });
}

test.each<[string, Spec, number]>([
  ['copies of one message', election({ resends: true, readsNetwork: false }, {}), 1000],
  ['pending disconnect notices', poller({}), 50],
])('a long search gives one notice, on "%s"', async (fact, draft, milliseconds) => {
  const { err } = await checkSlowly(draft, milliseconds);
  expect(err).toContain(fact);
  expect(err.match(/kept growing/g)).toHaveLength(1);
});

test('a long search gives no notice on a field', async () => {
  const { out, err } = await checkSlowly(clocks({}));
  expect(err).not.toContain('growing');
  expect(out).toContain('kept growing');
});

const { role, protocol, step, sendAll, start } = vocabulary<{ kind: 'ping' }, 'node', 'tick'>();
const Term = rising('term');
const fine = [invariant('fine', () => true)];
const initial = () => ({ isOn: false, n: 0, log: List<number>(), term: Term.first });
type Node = ReturnType<typeof initial>;
const model = (definition: Omit<Parameters<typeof role<Node>>[0], 'initial'>) =>
  protocol({
    name: 'limited',
    roles: () => ({ node: { count: 2, role: role<Node>({ initial, ...definition }) } }),
  });
const common = { about: 'a limited part', properties: fine };
const counts = model({ actions: { count: (me) => step({ ...me, isOn: true, n: me.n + 1 }) } });
const appends = model({ actions: { add: (me) => step({ ...me, log: me.log.push(0) }) } });
const elects = model({ actions: { elect: (me) => step({ ...me, term: me.term.next }) } });
const waits = model({
  actions: { wait: (me) => me.n < 40 && step({ ...me, n: me.n + 1 }, [], [start('tick', me.n)]) },
  timers: { tick: (me) => step(me) },
});
const pings = model({
  actions: { ping: (me, { peers }) => step(me, sendAll(peers, { kind: 'ping' })) },
  on: { ping: (me) => step({ ...me, isOn: !me.isOn }) },
});
const pinging = spec(pings, { ...common, bounds: { inFlight: messagesInFlight(60) } });
const machine = system({
  name: 'limited',
  define: () => behaviour({ n: 0 }, { count: ({ n }) => ({ n: n + 1 }) }),
});

test.each<[string, string, Spec]>([
  ['a field that a bound reads', 'node.term', bounded],
  [
    'one that it reads only later',
    'node.n',
    spec(counts, { ...common, bounds: { n: atMost(50, 'node', (me) => (me.isOn ? me.n : 0)) } }),
  ],
  [
    'the size of a list',
    'node.log',
    spec(appends, { ...common, bounds: { log: atMost(50, 'node', ({ log }) => log.size) } }),
  ],
  [
    'a sum over processes',
    'node.n',
    spec(counts, {
      ...common,
      bounds: { sum: atMostOverall(50, ({ node }) => node.reduce((sum, { n }) => sum + n, 0)) },
    }),
  ],
  [
    'a field of a state machine',
    'n',
    spec(machine, { ...common, bounds: { n: atMostOverall(500, ({ n }) => n) } }),
  ],
  ['a rising number', 'node.term', spec(elects, { ...common, rising: { term: 90 } })],
  ['a timer', 'node.timers.tick', spec(waits, common)],
  ['a bounded number of messages', 'copies of one message in flight', pinging],
])('%s is listed, but has not kept growing', async (_, name, draft) => {
  const { parts } = JSON.parse(
    (await checkCommand(draft, '--max-states=120', '--format=json')).out,
  );
  expect(parts).toContainEqual(expect.objectContaining({ name, isBounded: true }));
  const { out, text } = await checkCommand(draft, '--max-states=120');
  expect(text).toContain('Largest parts of the state');
  expect(text).not.toContain(`${name} to `);
  expect(out).not.toMatch(new RegExp(`^  ${name}  .*rose`, 'm'));
});

test('a long search gives no notice on messages that a bound limits', async () => {
  expect((await checkSlowly(pinging)).err).not.toContain('growing');
});
