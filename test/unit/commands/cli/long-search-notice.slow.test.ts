import { expect, test, vi } from 'vitest';
import { longSearchNotifier, ProgressDisplay } from '../../../../checker/commands/cli/progress.ts';
import type { Spec } from '../../../../checker/index.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { election } from '../../output/report/next-steps/drafts.ts';
import { searchSpec } from '../../search/search-spec.ts';

/** The notices for a search that has come as far as one with a limit. */
async function noticesOf(draft: Spec): Promise<readonly string[]> {
  const result = await searchSpec(draft, { limits: { states: 400 } });
  const { parts, readsEnvironment, states, transitions, depth, seconds } = result;
  const profile = { parts, readsEnvironment, isNearlyDone: false };
  const progress = { states, transitions, depth, seconds, frontier: 1, megabytes: 1, profile };
  const display = new ProgressDisplay({ write() {}, isTerminal: false, columns: 80 }, '');
  const note = vi.spyOn(display, 'note');
  longSearchNotifier(draft)(configure(draft), progress, display);
  return note.mock.calls.map(([text]) => text);
}

test.each([
  [false, '--set network=any'],
  [true, '--set equalMessages=merged'],
])(
  'if copies pile up and readsNetwork is %s, the notice names only %s',
  async (readsNetwork, option) => {
    const [notice = ''] = await noticesOf(election({ resends: true, readsNetwork }, {}));
    expect(notice).toMatch(/copies of one message in flight .* will never end/);
    expect(notice.match(/--set \S+\w/g)).toEqual([option]);
  },
);
