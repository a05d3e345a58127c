// Everything that real sockets do must be an execution of the checker. No assertion here depends on how fast they do it.
import { describe, expect, test } from 'vitest';
import { runs, SEED } from '../../support/samples.ts';
import { times } from '../fuzz/random-source.ts';
import { describeEvent, type History } from './history.ts';
import { mismatchOf } from './match.ts';
import { recordHistory } from './record.ts';
import { drawScript, type Endings, type Operation } from './script.ts';

/** Its sockets end in other ways, and it has no signals. */
const IS_WINDOWS = process.platform === 'win32';

/** More than any script has connections. */
const ANY_OVERTAKES = 30;

/** The history without its first read of a note that is followed by another read from the same socket; undefined if it has none. */
function withGap(history: History): History | undefined {
  const reads = history.events.flatMap((event) => (event.type === 'read' ? [event] : []));
  const skipped = reads.find(
    ({ side, message: { kind, connection } }, index) =>
      kind === 'note' &&
      reads
        .slice(index + 1)
        .some((one) => one.side === side && one.message.connection === connection),
  );
  return skipped && { ...history, events: history.events.filter((event) => event !== skipped) };
}

test.skipIf(IS_WINDOWS).each<{ endings: Endings; count: number }>([
  { endings: ['kill'], count: 20 },
  { endings: ['break'], count: 60 },
  { endings: ['close'], count: 60 },
  { endings: ['close', 'break'], count: 60 },
  { endings: ['close', 'break', 'kill'], count: 20 },
])('histories with $endings are executions, unless a read is removed', async (sample) => {
  for (const seed of times(runs(sample.count), (index) => 1000 * SEED + index)) {
    const history = await recordHistory(drawScript(seed, sample.endings));
    expect(mismatchOf(history, ANY_OVERTAKES), `seed ${seed}`).toBeUndefined();
    const impossible = withGap(history);
    if (impossible) expect(mismatchOf(impossible, ANY_OVERTAKES), `seed ${seed}`).toBeDefined();
  }
});

describe.skipIf(IS_WINDOWS)('a server that is slow to read its first connection', () => {
  const note = (id: number): Operation => ({ type: 'send', side: 'client', kind: 'note', id });
  const record = (...operations: Operation[]) =>
    recordHistory({ operations, padding: 0, serverHasHandler: true, heldConnection: 1 });

  test('reads what a killed client wrote, after that client has restarted', async () => {
    const history = await record(note(1), note(2), { type: 'kill' });
    expect(history.events.map(describeEvent)).toEqual([
      'client sends note 1 on connection 1',
      'client sends note 2 on connection 1',
      'client crashes',
      'client restarts',
      'server reads note 1 on connection 1',
      'server reads note 2 on connection 1',
      'server gets a notice, reconnected: false',
    ]);
    expect(mismatchOf(history, 0)).toBeUndefined();
    expect(mismatchOf(withGap(history)!, 0)).toMatch(
      /^No execution has .*reads note 2 on connection 1$/s,
    );
  });

  test('reads it after the second connection, which only overtake allows', async () => {
    const close: Operation = { type: 'close', side: 'client', how: 'end' };
    const history = await record(note(1), close, note(2), { type: 'await a read' });
    const reads = history.events.flatMap((one) => (one.type === 'read' ? [one.message.id] : []));
    expect(reads).toEqual([2, 1]);
    expect(mismatchOf(history, 1)).toBeUndefined();
    expect(mismatchOf(history, 0)).toMatch(/^No execution has .*reads note 2 on connection 2$/s);
  });

  test('loses not even the last message before a graceful close', async () => {
    const history = await record(note(1), note(2));
    expect(mismatchOf(history, 0)).toBeUndefined();
    const last = history.events.findLast(({ type }) => type === 'read');
    const events = history.events.filter((event) => event !== last);
    expect(mismatchOf({ ...history, events }, 0)).toMatch(
      /^No execution has .*server gets a notice/s,
    );
  });
});
