import { describe, expect, test } from 'vitest';
import {
  behaviour,
  deadlockFree,
  each,
  eventLoop,
  integer,
  invariant,
  reachable,
  rulebook,
  type Spec,
  spec,
  system,
  vocabulary,
} from '../../../../checker/index.ts';
import { run } from '../../../unit/commands/cli/fake-io.ts';
import { droppedPing } from './dropped-but-in-flight.ts';
import { equalArray } from './equal-array.ts';
import { threeWrites } from './event-loop-disk.ts';
import { refusingVoter } from './pruned-hides-refusal.ts';
import { smallQuorum } from './rule-blames-wrong-step.ts';

const report = async (subject: Spec, ...options: string[]) => {
  const { out, err } = await run(['check', subject.name, ...options], [subject]);
  return out + err;
};

/** The numbers of the steps in which a report blames a rule. */
const markedIn = (text: string) =>
  text
    .split('VIOLATED')[0]!
    .split(/^(?= +\d+ {2})/m)
    .slice(1)
    .filter((step) => /✗ .* returns/.test(step))
    .map((step) => Number.parseInt(step, 10));

test('a tick loses a message to a crashed process', async () => {
  const text = await report(droppedPing);
  expect(text).toMatch(/^ +3 .*tick/m);
  expect(text).toMatch(/^ +3 .*\n +client: .* is down and misses ping from client/m);
});

describe('a rule is blamed', () => {
  test('only where it changes the outcome', async () => {
    const text = await report(smallQuorum, '--variant=bug');
    expect(markedIn(text)).toEqual([3]);
    expect(text).toContain('This variant breaks the rule quorum in step 3.');
  });

  test('on --set, if that replaces it', async () => {
    expect(await report(smallQuorum, '--set=quorum=3')).toContain(
      'The setting quorum=3 overrides the rule in step 3.',
    );
  });

  test('not for an equal array', async () => {
    expect(markedIn(await report(equalArray, '--variant=greedy'))).toEqual([2]);
  });

  test('where an event loop calls it, if no step differs', async () => {
    const text = await report(threeWrites, '--variant=bug');
    expect(markedIn(text)).toEqual([1]);
    expect(text).toContain('disk.commit none → 7');
  });

  test('for a step that does nothing', async () => {
    const text = await report(refusingVoter, '--variant=bug');
    expect(text.match(/voter +receives ask.*✗ mayVote returns false/g)).toHaveLength(4);
    expect(text).not.toContain('omitted');
  });
});

describe('a quorum that is too small', () => {
  const { mutableRole, protocol } = vocabulary<{ kind: 'none' }, 'node'>();
  const rules = rulebook({ quorum: () => 4, limit: () => 8 });
  const initial = () => ({ votes: 0, decided: false });
  type Node = ReturnType<typeof initial>;
  const count = (me: Node) => {
    me.votes = Math.min(me.votes + 1, rules.limit());
    me.decided = me.votes >= rules.quorum();
  };
  const parts = { initial, actions: { count } };
  const view = (me: Node) => ({ ...me });
  const copied = mutableRole({ ...parts, durable: ['votes', 'decided'] });
  const replayed = (replay: true | ReturnType<typeof eventLoop>) =>
    mutableRole({ ...parts, view, replay });
  const specOf = (role: typeof copied) =>
    spec(protocol({ name: 'votes', rules, roles: () => ({ node: { count: 1, role } }) }), {
      about: 'counts votes',
      properties: [
        invariant(
          'safe',
          each('node', ({ votes, decided }) => !decided || votes >= 4),
        ),
      ],
      variants: { bug: { set: { quorum: 3, limit: 9 }, violates: 'safe' } },
    });

  test.each([
    ['a mutable role', copied, []],
    ['a covering search', copied, ['--set=network=any']],
    ['a depth-first search', copied, ['--strategy=dfs']],
    ['a replayed role', replayed(true), []],
    ['an event loop', replayed(eventLoop()), []],
  ])('is blamed in one step, and a harmless rule in none: %s', async (_, role, options) => {
    const text = await report(specOf(role), '--variant=bug', ...options);
    expect(markedIn(text), text).toEqual([3]);
    expect(text).not.toContain('limit returns');
  });

  test('is blamed in a torn write, whose order is named', async () => {
    const roles = () => ({ node: { count: 1, role: copied } });
    const torn = spec(protocol({ name: 'torn', rules, roles }), {
      about: 'writes a decision',
      faults: { crash: 1, tornWrite: 1, restart: 1 },
      writeOrder: { node: ['votes', 'decided'] },
      properties: [
        invariant(
          'safe',
          each('node', ({ votes, decided }) => !decided || votes >= 3),
        ),
      ],
      variants: {
        bug: { set: { quorum: 3 }, writeOrder: { node: ['decided', 'votes'] }, violates: 'safe' },
      },
    });
    const text = await report(torn, '--variant=bug');
    expect(markedIn(text), text).toEqual([3]);
    expect(text).toContain("This variant sets writeOrder: { node: ['decided', 'votes'] }.");
  });
});

describe('a counter that stops early', () => {
  const rules = rulebook({ end: (size: number) => size + 2 });
  const model = system({
    name: 'counter',
    rules,
    parameters: { size: integer(1, { from: 1, to: 2 }) },
    define: ({ size }) =>
      behaviour(
        { n: 0 },
        {
          add: ({ n }) => n < rules.end(size) && { n: n + 1 },
          reset: ({ n }) => n <= rules.end(size) && n === 3 && { n: 0 },
        },
      ),
  });
  const counter = spec(model, {
    about: 'counts to three',
    scopes: { small: { size: 1 } },
    properties: [deadlockFree('runs'), reachable('three', ({ n }) => n === 3)],
    variants: {
      bug: { set: { end: 2 }, violates: 'runs' },
      large: { set: { size: 2 }, violates: 'runs' },
    },
  });

  test('blames the rule only for the action that it disables', async () => {
    const text = await report(counter, '--variant=bug');
    expect(text).toContain('add is not enabled: end(1) returns 2 instead of 3');
    expect(text).toContain('reset is not enabled, with');
  });

  test('does not call a missing witness expected', async () => {
    const text = await report(counter, '--variant=bug', '--keep-going');
    expect(text).toContain('"three" is unreachable');
    expect(text).toContain('VIOLATED  counter, variant bug  as expected');
  });

  test('says whether the variant has changed its scope', async () => {
    expect(await report(counter, '--variant=bug')).toMatch(/scope +small\n/);
    expect(await report(counter, '--variant=large')).toContain(
      "small, but with the variant's settings",
    );
  });

  test('has no mutant that equals its rule', async () => {
    expect(await report(counter, '--mutate')).toContain('3 of 3 mutations break');
  });
});
