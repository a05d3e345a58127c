import { expect, test } from 'vitest';
import { createColours } from '../../../../checker/output/text/colours.ts';
import type { LogMapping } from '../../../../checker/systems/log/mapping.ts';
import { formatLogReport } from '../../../../checker/systems/log/report/report.ts';
import { validateLog } from '../../../../checker/systems/log/validate-log.ts';
import { type Line, lockServerLog, RUN } from './lock-server-log.ts';
import { longRaftLog, raftLog } from './long-raft-log.ts';
import { sendingOthers } from './wrong-model.ts';

const report = (mapping: LogMapping, lines: readonly unknown[]) =>
  formatLogReport(validateLog(mapping, lines), createColours(false));

test('mismatches are grouped, the most frequent first', () => {
  const resume = (server: unknown, line: unknown) =>
    Object(server).set('commitIndex', Object(line).after.commitIndex);
  const wrong = sendingOthers({ ...raftLog, resume }, (message) => {
    if (message.kind === 'appendEntries') return { ...message, leaderCommit: 0 };
    return message.kind === 'requestVote' ? { ...message, lastIndex: 7 } : message;
  });
  const text = report(wrong, longRaftLog(1000));
  expect(text.slice(text.indexOf('\n\n  '), text.indexOf('\n\nProperties'))).toMatchInlineSnapshot(`
    "

      716 of 1,000 lines matched.

    Most frequent mismatches
      283 × replicate: sends a message that the model does not send
          leaderCommit: the log has 1, but the model sends 0.
          first at line 11
      1 × timeout: sends a message that the model does not send
          lastIndex: the log has 0, but the model sends 7.
          first at line 2

    Matched steps
      timeout                  0 of 1      clientRequest               142
      replicate              1 of 284      receive requestVote           2
      receive appendEntries       284      receive voteReply             2
      receive appendReply         284      restart                       1"
  `);
});

/** The run, in which the server gives the lock to both clients. */
const BOTH: readonly Line[] = RUN.with(3, { ...RUN[3]!, to: ['a'], queue: ['b'] });
const explained = (mapping: LogMapping, lines: readonly Line[]) =>
  validateLog(mapping, lines).result;

test('after a difference, a process continues from a state that agrees with the line', () => {
  const { mismatches, stepCounts: tallies, notCompared: left } = explained(lockServerLog, BOTH);
  expect(mismatches[0]?.line).toBe(4);
  expect({ left, tallies }).toMatchInlineSnapshot(`
    {
      "left": 0,
      "tallies": [
        {
          "matched": 0,
          "name": "receive release",
          "steps": 1,
        },
        {
          "matched": 1,
          "name": "receive acquire",
          "steps": 2,
        },
        {
          "matched": 2,
          "name": "ask",
          "steps": 2,
        },
        {
          "matched": 1,
          "name": "receive granted",
          "steps": 1,
        },
        {
          "matched": 1,
          "name": "leave",
          "steps": 1,
        },
      ],
    }
  `);
});

test("if no step leads to the state in a line, the mapping's resume function recovers it", () => {
  const strange = RUN.slice(0, 7)
    .with(3, { ...RUN[3]!, queue: ['a', 'b'] })
    .with(6, { ...RUN[6]!, to: ['b'], queue: ['b'] });
  expect(explained(lockServerLog, strange)).toMatchObject({ matched: 5, notCompared: 1 });
  expect(report(lockServerLog, strange)).toContain('1 not compared. After a mismatch');
  const resume = (queue: unknown) => Object(queue).reverse();
  expect(explained({ ...lockServerLog, resume }, strange)).toMatchObject({
    matched: 6,
    notCompared: 0,
  });
});

test('lines that cannot be compared after a difference do not change the verdict', () => {
  const [wrong, strange] = [
    { host: 'a', event: 'leave UNLOCK' },
    { host: 'a', event: 'aks LOCK' },
  ];
  expect(explained(lockServerLog, [wrong, strange])).toMatchObject({
    mismatches: [{ line: 1 }],
    notCompared: 1,
  });
});
