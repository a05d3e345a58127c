import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { validateLog } from '../../../../checker/systems/log/validate-log.ts';
import { etcdRaftLog } from '../../../../specs/logs/etcd-raft.ts';
import { terminationLog } from './termination-log.ts';
import { sendingOthers } from './wrong-model.ts';

/**
 * A folder with logs of real systems, which are not part of the repository: `etcd-raft.ndjson` is `tla/example.ndjson` of etcd-io/raft,
 * `ewd998.ndjson` is `specifications/ewd998/EWD998ChanTrace.ndjson` of tlaplus/Examples.
 */
const FOLDER = process.env['HOLDS_REAL_LOGS'] ?? '';

interface Line {
  readonly event: {
    readonly nid: string;
    readonly name: string;
    readonly log: number;
    readonly state: { readonly term: number; readonly commit: number };
  };
}

const linesOf = (name: string): readonly Line[] =>
  readFileSync(join(FOLDER, name), 'utf8')
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));

describe.skipIf(!existsSync(join(FOLDER, 'etcd-raft.ndjson')))('logs of real systems', () => {
  const explained = (log: readonly Line[]) => validateLog(etcdRaftLog, log).result;

  test('the log of etcd is an execution of its model, in any order of the nodes', () => {
    const log = linesOf('etcd-raft.ndjson');
    const nodes = [...new Set(log.map(({ event }) => event.nid))].reverse();
    const byNode = nodes.flatMap((node) => log.filter(({ event }) => event.nid === node));
    for (const one of [log, byNode])
      expect(explained(one)).toMatchObject({ matched: 4820, skipped: 68, mismatches: [] });
  });

  test.each<readonly [string, number, (event: Line['event']) => object]>([
    ['a commit index that is too high', 2130, ({ state }) => ({ state: { ...state, commit: 45 } })],
    ['a term that falls', 4001, ({ state }) => ({ state: { ...state, term: 1 } })],
    ['a missing entry', 2603, ({ log }) => ({ log: log - 1 })],
  ])('%s is found at its line', (_, number, planted) => {
    const log = linesOf('etcd-raft.ndjson');
    const { event } = log[number - 1]!;
    const wrong = log.with(number - 1, { event: { ...event, ...planted(event) } });
    expect(explained(wrong).mismatches[0]?.line).toBe(number);
  });

  test('three bugs in the model are three groups of mismatches, the most frequent first', {}, () => {
    const wrong = sendingOthers(etcdRaftLog, (message) => {
      switch (message.kind) {
        case 'refusal':
          return { ...message, hint: 0 };
        case 'heartbeat':
          return { ...message, commit: 0 };
        case 'vote':
          return { ...message, lastIndex: 0 };
        default:
          return message;
      }
    });
    const { mismatchGroups: findings } = validateLog(wrong, linesOf('etcd-raft.ndjson')).result;
    expect(findings.map(({ name, count }) => [name, count])).toMatchInlineSnapshot(`
      [
        [
          "beat",
          257,
        ],
        [
          "receive append",
          198,
        ],
        [
          "timeout",
          4,
        ],
      ]
    `);
  });

  test('the log of a termination detection is an execution of its model', () => {
    const { result: explanation } = validateLog(terminationLog, linesOf('ewd998.ndjson'));
    expect(explanation).toMatchObject({ matched: 654, skipped: 1, mismatches: [] });
  });
});
