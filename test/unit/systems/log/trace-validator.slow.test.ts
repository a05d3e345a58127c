import fc from 'fast-check';
import { expect, test } from 'vitest';
import { each, eachPair, logOf, reachable, spec } from '../../../../checker/index.ts';
import { traceToText } from '../../../../checker/output/render/trace-text.ts';
import { createColours } from '../../../../checker/output/text/colours.ts';
import type { LogEvent } from '../../../../checker/systems/log/mapping.ts';
import { formatLogReport, mismatchTrace } from '../../../../checker/systems/log/report/report.ts';
import { validateLog } from '../../../../checker/systems/log/validate-log.ts';
import { writeLog } from '../../../../checker/systems/log/write.ts';
import { lockServer } from '../../../../models/lock-server.ts';
import { etcdRaftLog } from '../../../../specs/logs/etcd-raft.ts';
import { type Line, lockServerLog, RUN } from './lock-server-log.ts';

const explained = (lines: readonly unknown[]) => validateLog(lockServerLog, lines).result;

/** The run with some fields of a line replaced. @param number from 1 */
const changed = (number: number, fields: Partial<Line>): readonly Line[] =>
  RUN.with(number - 1, { ...RUN[number - 1]!, ...fields });

/** The report of a log that differs. */
function report(lines: readonly unknown[]): string {
  const compared = validateLog(lockServerLog, lines);
  const trace = mismatchTrace(compared);
  return formatLogReport(compared, createColours(false), trace && traceToText(trace));
}

test('a log of the system matches, in any order of its hosts', () => {
  const byHost = (hosts: string) =>
    [...hosts].flatMap((host) => RUN.filter((line) => line.host === host));
  for (const log of [RUN, ...['abs', 'sba', 'bsa'].map(byHost)])
    expect(explained(log)).toMatchObject({
      lines: 8,
      matched: 8,
      mismatches: [],
      neverReceived: 0,
    });
});

test.each<readonly [string, number, Partial<Line>, string]>([
  ['another state', 4, { queue: ['a', 'b'] }, 'state-after'],
  ['a step too early', 6, { event: 'ask LOCK' }, 'disabled-step'],
  ['a message that the model does not send', 4, { to: ['a'] }, 'wrong-send'],
  ['a message that no line shows', 3, { to: [] }, 'missing-send'],
  ['a message that nobody sent', 5, { from: 'a' }, 'unsent-message'],
])('%s is found at its line', (_, number, fields, part) => {
  const [first] = explained(changed(number, fields)).mismatches;
  // A message that is missing is noticed at the next step of its process.
  expect([first?.line, first?.kind]).toEqual([part === 'missing-send' ? number + 1 : number, part]);
});

test('the report has the line, the fields that differ, and the steps that led there', () => {
  expect(report(changed(7, { to: ['b'] }))).toMatchInlineSnapshot(`
    "
      DIFFERS  line 7: server sends a message that the model does not send
        {"host":"s","event":"got UNLOCK","from":"b","to":["b"],"queue":["a"]}

    lock-server: 6 steps

       1  client-1  ask: idle → waiting
       2  client-2  ask: idle → waiting
       3  server    receives acquire from client-2: + [client-2]
       4  server    receives acquire from client-1 (step 1): + [client-1]
       5  client-2  leave: inside → done
       6  server    receives release from client-2: [client-2, client-1] → [client-1]
                    sends granted to client-1 (has not arrived)

    Violated: the log is a run of the model
      line 7:
      to: the log has b, but the model sends a.
      1 step omitted from the trace.

      7 of 8 lines matched, 1 message never received.

    Matched steps
      receive release  0 of 1      receive acquire       2      leave                 1
      ask                   2      receive granted       2

    Properties, checked only before line 7
      ? unchecked   two clients are never inside: undecided from line 7 on
      ? unchecked   who waits gets in: a finite log cannot decide it

    "
  `);
});

test('the report names first the processes that have no lines, if their messages are missing', () => {
  const ofStore = RUN.filter(({ host }) => host === 's');
  expect(report(ofStore)).toContain(
    'DIFFERS  the log has no lines from a and b\n  line 1: server receives a message that was never sent',
  );
});

test('omitted steps still change their process, and are counted', () => {
  // The server has not heard that client-2 got the lock.
  const wrong = changed(7, { queue: [] });
  const trace = mismatchTrace(validateLog(lockServerLog, wrong));
  const leave = trace?.steps.find(({ meanwhile }) => meanwhile !== undefined);
  expect(leave).toMatchObject({
    meanwhile: { 'client-2': 'inside' },
    changed: { 'client-2': 'done' },
  });
  expect(trace?.property.reason).toContain('1 step omitted from the trace.');
});

test('the report of a matching log lists what never happened in it', () => {
  expect(report(RUN.slice(0, 4))).toContain(
    'Not in this log\n  leave, receive release, receive granted, "all have been inside"',
  );
});

test('the report of a matching log lists the state fields that no line logs', () => {
  const misspelt = RUN.map(({ queue, ...line }) => ({ ...line, queu: queue }));
  expect(report(misspelt)).toContain('"all have been inside", field queue of server\n');
  expect(report(RUN)).not.toContain('field ');
});

test('a line without a process is rejected', () => {
  expect(() => explained([{ event: 'ask LOCK' }])).toThrow(
    "line 1: this line does not name a process. To skip it, return undefined from the mapping's `line` function.",
  );
});

test('the report names the field that a message lacks in the log', () => {
  const nameless = { host: 'b', event: 'got OK', phase: 'inside' };
  expect(report(RUN.with(4, nameless))).toContain(
    'from: the log has no value, but the closest sent message has s.',
  );
});

test('a message that arrives twice matches only if the network may duplicate', () => {
  const twice = [...RUN.slice(0, 5), { ...RUN[4]! }];
  expect(report(twice)).toContain('has already been received');
  const set = { clients: 2, duplication: 1 };
  expect(validateLog({ ...lockServerLog, set }, twice).result.mismatches).toEqual([]);
});

test('a log may omit the sender of a message, and some actions', () => {
  const brief = {
    set: { clients: 2 },
    state: { server: (queue: unknown) => ({ queue }), client: (at: unknown) => ({ at }) },
    message: ({ kind }: { readonly kind: string }) => ({ kind }),
  };
  const explanationOf = (log: readonly LogEvent[], unlogged: readonly string[] = []) =>
    validateLog(logOf(lockServer, lockServerLog.spec, { ...brief, unlogged }), log).result;
  const [acquire, granted] = [{ kind: 'acquire' }, { kind: 'granted' }];
  const server: readonly LogEvent[] = [
    { process: 'server', receives: acquire, sends: granted, after: { queue: ['client-1'] } },
    { process: 'server', receives: acquire, after: { queue: ['client-1', 'client-2'] } },
  ];
  const clients = ['client-1', 'client-2'];
  const asking = clients.map((process) => ({ process, act: 'ask', sends: acquire }));
  const waiting = clients.map((process) => ({ process, after: { at: 'waiting' } }));
  const clear = { matched: 4, mismatches: [], isAmbiguous: false };
  expect(explanationOf([...server, ...asking])).toMatchObject(clear);
  expect(explanationOf([...waiting, ...server], ['ask'])).toMatchObject(clear);
  const undecided = [{ process: 'client-1' }, { process: 'server', after: { queue: [] } }];
  expect(explanationOf(undecided, ['ask'])).toMatchObject({ isAmbiguous: true });
});

test('every log that the model generates matches, in any order of the hosts', () => {
  fc.assert(
    fc.property(fc.nat(), fc.shuffledSubarray(['s', 'a', 'b'], { minLength: 3 }), (seed, hosts) => {
      const log = [...writeLog(lockServerLog, 100, seed)] as readonly Line[];
      expect(log.length).toBe(10);
      const sorted = hosts.flatMap((one) => log.filter(({ host }) => host === one));
      expect(explained(sorted)).toMatchObject({ matched: 10, mismatches: [] });
    }),
    { numRuns: 50 },
  );
});

test('a node of etcd may ask first whether it would win an election', () => {
  type Line = { readonly event: { readonly name: string; readonly nid: string } };
  const log = [...writeLog(etcdRaftLog, 500)] as readonly Line[];
  const asked = log.flatMap((line, at) => {
    const { name, nid } = line.event;
    const known = log.slice(0, at).findLast(({ event }) => event.nid === nid);
    return name === 'BecomeCandidate' && known?.event.name === 'Ready'
      ? [{ event: { ...known.event, role: 'StatePreCandidate' } }, line]
      : [line];
  });
  expect(asked.length).toBeGreaterThan(log.length);
  expect(validateLog(etcdRaftLog, asked).result).toMatchObject({
    matched: asked.length,
    mismatches: [],
  });
});

test('a mapping that reads lines needs a function that writes them', () => {
  const mapping = logOf(lockServer, lockServerLog.spec, {
    state: {},
    message: ({ kind }) => ({ kind }),
    line: ({ host, event }: Line) => ({ process: host, act: event }),
  });
  expect(() => [...writeLog(mapping, 1)]).toThrowErrorMatchingInlineSnapshot(
    `[ModelError: The mapping defines \`line\`, so generating a log also requires \`write: (step) => …\`.]`,
  );
});

test('witnesses are reached only where the log has them', () => {
  const witnesses = spec(lockServer, {
    about: 'what a log shows',
    properties: [
      reachable(
        'both are inside',
        eachPair('client', (one, other) => one === 'inside' && other === 'inside'),
      ),
      reachable(
        'both wait',
        eachPair('client', (one, other) => one === 'waiting' && other === 'waiting'),
      ),
      reachable(
        'one is done',
        each('client', (at) => at === 'done'),
      ),
    ],
  });
  const { results: findings } = validateLog({ ...lockServerLog, spec: witnesses }, RUN).monitor;
  expect([...findings].map(([name, finding]) => [name, 'line' in finding && finding.line])).toEqual(
    [
      ['both wait', 2],
      ['one is done', 6],
    ],
  );
});
