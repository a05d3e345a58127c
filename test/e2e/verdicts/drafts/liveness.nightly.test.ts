// What the report of a liveness violation says about its cause.

import { describe, expect, test } from 'vitest';
import {
  anyStep,
  behaviour,
  each,
  eventually,
  type Fairness,
  rulebook,
  spec,
  strong,
  system,
  weak,
} from '../../../../checker/index.ts';
import { checkCommand } from '../../../unit/commands/cli/fake-io.ts';
import { pollingModel } from './fairness-one-at-a-time.ts';

describe('time that stands still', () => {
  const textWith = async (...fairness: readonly Fairness[]) => {
    const polling = spec(pollingModel, {
      about: 'a job finishes while a client polls its status',
      synchronous: true,
      properties: [
        eventually(
          'the job is done',
          each('worker', ({ done }) => done),
          { fairness },
        ),
      ],
    });
    return (await checkCommand(polling)).text;
  };

  test('is blamed on a starved message, and the timers are named with it', async () => {
    const text = await textWith(weak(anyStep, 'tick'));
    expect(text).toContain('because a tick waits for a message that never arrives.');
    expect(text).toContain(
      "not weakly fair: 'deliver' (job from client to worker). A tick waits for all messages and due timers, so time can also stop without fairness for 'timer warn' and 'timer work'.",
    );
  });

  test('is blamed on a due timer, and no term is named that is fair already', async () => {
    const text = await textWith(weak(anyStep, 'deliver'), strong('tick'));
    expect(text).toContain('because a tick waits for a due timer that never fires.');
    expect(text).toMatch(/not weakly fair: 'timer warn' .* without fairness for 'timer work'\./);
    expect(text).not.toContain('in flight');
  });

  test('passes once the named terms are fair', async () => {
    const named = weak(anyStep, 'deliver', 'timer warn', 'timer work');
    const text = await textWith(named, weak('tick'));
    expect(text).toContain("not strongly fair: 'tick'");
    expect(text).not.toContain('can also stop');
    expect(await textWith(named, strong('tick'))).toContain('HOLDS');
  });
});

test('a long liveness trace has key steps only if a variant marks the faulty one', async () => {
  const rules = rulebook({ keeps: (at: number) => at >= 0 });
  const relay = system({
    name: 'relay',
    rules,
    parameters: { drops: false },
    define: ({ drops }) =>
      behaviour(
        { at: 0, hasBaton: true },
        {
          run: ({ at, hasBaton }) =>
            at < 30 && {
              at: at + 1,
              hasBaton: hasBaton && rules.keeps(at) && !(drops && at === 3),
            },
        },
      ),
  });
  const violates = 'the baton arrives';
  const subject = spec(relay, {
    about: 'a baton is carried to the end',
    properties: [
      eventually(violates, ({ at, hasBaton }) => at === 30 && hasBaton, { fairness: weak('run') }),
    ],
    variants: { drops: { set: { keeps: (at: number) => at !== 3 }, violates } },
  });
  const unmarked = await checkCommand(subject, '--set=drops=true');
  expect(unmarked.code).toBe(1);
  expect(unmarked.text).not.toContain('Key steps');
  expect((await checkCommand(subject, '--variant=drops')).text).toMatch(
    /Key steps: .*keeps.* returns false instead of true/,
  );
});
