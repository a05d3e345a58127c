import { expect, test } from 'vitest';
import {
  behaviour,
  eventuallyAlways,
  type Rising,
  rising,
  spec,
  system,
  weak,
} from '../../../../../checker/index.ts';
import { checkCommand } from '../../../commands/cli/fake-io.ts';

type Index = Rising<'index'>;
const Index = rising('index');
type Cursors<Result> = (read: Index, head: Index) => Result;

function ring(overwrites: Cursors<boolean>, advance: Cursors<Index> = (_, head) => head.next) {
  const define = () =>
    behaviour(
      { read: Index.first, head: Index.first, isIntact: true },
      {
        append: ({ read, head, isIntact }) => ({
          head: advance(read, head),
          isIntact: isIntact && !overwrites(read, head),
        }),
        drain: ({ head }) => ({ read: head }),
      },
    );
  const fairness = weak('append', 'drain');
  return spec(system({ name: 'ring', define }), {
    about: 'a ring buffer with a slow reader',
    rising: { index: 2 },
    properties: [eventuallyAlways('no entry is lost', ({ isIntact }) => isIntact, { fairness })],
  });
}

const minus = (index: Index, distance: number) =>
  Number(index) >= distance ? Index.at(Number(index) - distance) : Index.none;

test.each<[string, Cursors<boolean>]>([
  ['6 slots behind', (read, head) => minus(head, 6) === read],
  ['65,536 slots behind', (read, head) => minus(head, 65_536) === read],
  ['1,024 slots ahead', (read, head) => Index.at(Number(read) + 1024) === head],
  ['behind, after a comparison', (read, head) => read < head && minus(head, 4096) === read],
  ['behind, in two steps', (read, head) => minus(minus(head, 300), 400) === read],
  ['ahead, with at and plus', (read, head) => Index.at(Number(read) + 500).plus(12) === head],
  ['where at meets plus', (read, head) => minus(head, 30) === read.plus(20)],
  ['in a window of plus', (read, head) => head > read.plus(30_000) && head <= read.plus(60_000)],
])('folding does not pass a bug that lies %s', async (_, overwrites) => {
  const { code, text } = await checkCommand(ring(overwrites));
  expect(text).toContain('depends on how far an old index is behind');
  expect(code).toBe(3);
});

test('a spread that covers the ring shows its bug', async () => {
  const subject = ring((read, head) => minus(head, 6) === read);
  expect((await checkCommand(subject, '--set', 'indexSpread=7')).code).toBe(1);
});

test.each<[string, Cursors<boolean>]>([
  ['a comparison', (read, head) => head < read],
  ['a long distance', (read, head) => Index.at(Number(head) + 30_000) === read],
])(
  'folding passes a correct model that computes its next number, with %s',
  async (_, overwrites) => {
    const subject = ring(overwrites, (read, head) =>
      Index.at(Math.max(Number(read), Number(head)) + 1),
    );
    const { code, text } = await checkCommand(subject);
    expect(text).toContain('tested by samples, not proven');
    expect(code).toBe(0);
  },
);
