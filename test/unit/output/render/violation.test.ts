/** What the report and the files of a violation must show, for whole models. */

import { stripVTControlCharacters } from 'node:util';
import { List } from 'immutable';
import { expect, test } from 'vitest';
import {
  anyStep,
  behaviour,
  each,
  eventually,
  invariant,
  spec,
  system,
  vocabulary,
  weak,
} from '../../../../checker/index.ts';
import { checkCommand, run } from '../../commands/cli/fake-io.ts';

/** A follower that applies the entries of its queue in the wrong order, because of one of two bugs. */
function applying(bug: 'unshift' | 'pop') {
  const { role, protocol, step, send } = vocabulary<
    { kind: 'entry'; index: number },
    'leader' | 'follower'
  >();
  const leader = role<number>({
    initial: () => 0,
    actions: {
      append: (sent) =>
        sent < 2 && step(sent + 1, send('follower', { kind: 'entry', index: sent + 1 })),
    },
  });
  const follower = role({
    initial: () => ({ queue: List<{ index: number }>(), applied: 0, count: 0 }),
    on: {
      entry: (me, { index }) =>
        step({ ...me, queue: me.queue.insert(bug === 'unshift' ? 0 : me.queue.size, { index }) }),
    },
    actions: {
      apply({ queue, count }) {
        const position = bug === 'pop' ? -1 : 0;
        const entry = queue.get(position);
        return (
          entry !== undefined &&
          step({ queue: queue.remove(position), applied: entry.index, count: count + 1 })
        );
      },
    },
  });
  const roles = () => ({
    leader: { count: 1, role: leader },
    follower: { count: 1, role: follower },
  });
  return spec(protocol({ name: 'applying', roles }), {
    about: 'a follower applies entries in order',
    network: 'fifo',
    properties: [
      invariant(
        'ordered',
        each('follower', ({ applied, count }) => applied === count),
      ),
    ],
  });
}

test.each([
  ['unshift', 'queue [{index 1}] → [{index 2}, {index 1}]'],
  ['pop', 'queue [{index 1}, {index 2}] → [{index 1}]'],
] as const)('a faulty %s shows which end of the list it changes', async (bug, change) => {
  const { text, files } = await checkCommand(applying(bug));
  expect(text).toContain(change);
  expect(files.get('counterexamples/applying/ordered.dot')).toContain(change.replace('→', '->'));
});

test('a loop that begins with folded ticks has its marker', async () => {
  const { role, protocol, step, start } = vocabulary<never, 'node', 'election'>();
  const node = role<'follower' | 'candidate' | 'leader'>({
    initial: () => step('follower', start('election', 2)),
    timers: { election: () => step('candidate', start('election', 2)) },
  });
  const election = spec(
    protocol({ name: 'election', roles: () => ({ node: { count: 1, role: node } }) }),
    {
      about: 'a candidate times out forever',
      properties: [
        eventually(
          'it leads',
          each('node', (at) => at === 'leader'),
          { fairness: weak(anyStep) },
        ),
      ],
    },
  );
  expect((await checkCommand(election)).text).toContain('repeats forever: 4–5 2 ticks pass');
});

const stairs = spec(
  system({
    name: 'stairs',
    define: () =>
      behaviour<{ at: number; floor: number }>(
        { at: 0, floor: 0 },
        { climb: ({ at }) => ({ at: at + 1, floor: Math.floor(at / 10) }) },
      ),
  }),
  { about: 'a long counterexample', properties: [invariant('low', ({ floor }) => floor < 3)] },
);

test('the graph emphasises the key steps of the report', async () => {
  const { out, files } = await checkCommand(stairs);
  const reported = out.split('Key steps:')[1]?.match(/\d+(?= {2}climb)/g);
  expect(reported).toHaveLength(5);
  const dot = files.get('counterexamples/stairs/low.dot');
  expect(dot?.match(/(?<=step)\d+(?= \[.*class="key")/g)).toEqual(reported);
});

test('in a terminal, a violation ends with its property, its reason and the verdict', async () => {
  const { out } = await run(['check', 'stairs'], [stairs], { isTerminal: true, columns: 80 });
  expect(stripVTControlCharacters(out).trimEnd().split('\n').slice(-4)).toEqual([
    '  Violated: low',
    '    the condition is false with floor 3',
    '',
    '  VIOLATED  stairs',
  ]);
});

test.each([
  [12, 1],
  [13, 2],
])('a trace of %i steps prints its last step and its verdict %i time(s)', async (length, times) => {
  const define = () =>
    behaviour(
      { at: 0, text: '' },
      { write: ({ at }) => ({ at: at + 1, text: `${at} `.repeat(20) }) },
    );
  const wordy = spec(system({ name: 'wordy', define }), {
    about: 'steps of several lines',
    properties: [invariant('short', ({ at }) => at < length)],
  });
  const { out } = await run(['check', 'wordy'], [wordy], { isTerminal: true, columns: 80 });
  expect(out.match(new RegExp(`${length}  write`, 'g'))).toHaveLength(times);
  expect(out.match(/VIOLATED/g)).toHaveLength(times);
});
