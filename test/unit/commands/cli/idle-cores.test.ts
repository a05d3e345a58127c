import { expect, test } from 'vitest';
import { idleCoresNotifier } from '../../../../checker/commands/cli/idle-cores.ts';
import { lostUpdateSpec } from '../../../../specs/lost-update.ts';

function noticesOf(times: readonly number[], isDivisible: boolean, isIdle: boolean) {
  const notices: string[] = [];
  const io = { hasIdleCore: () => isIdle };
  const notify = idleCoresNotifier(lostUpdateSpec, { set: { preemptions: 3 } }, io);
  for (const seconds of times) notify({ seconds, isDivisible }, (text) => notices.push(text));
  return notices;
}

test('after half a minute beside an idle core, a search prints the command once', () => {
  expect(noticesOf([29, 30, 31], true, true)).toEqual([
    'This search uses one core, and others are idle. To use them all, run:\n  npm run check lost-update -- --set preemptions=3 --strategy parallel\n',
  ]);
});

test('it does not if the search is short or cannot be divided, or if the machine is busy', () => {
  expect(noticesOf([29], true, true)).toEqual([]);
  expect(noticesOf([60], false, true)).toEqual([]);
  expect(noticesOf([60], true, false)).toEqual([]);
});
