import { Record } from 'immutable';
import { describe, expect, test } from 'vitest';
import { behaviour, refines, type Spec, spec, system } from '../../../../checker/index.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../checker/search/check.ts';
import type { CheckResult } from '../../../../checker/search/engine/result.ts';
import { searching } from '../../../oracles/reference/agreement.ts';
import { clockSpec, countingSpec, hourClock, tokenSpec } from './refinements.ts';

const run = (spec: Spec, variant?: string): Promise<CheckResult> =>
  checkConfiguration(configure(spec, { variant }), searching('bfs'));

/** The result of a refinement: its status, the length of the counterexample, and the reason. */
async function outcome(spec: Spec, variant: string): Promise<string> {
  const [property] = (await run(spec, variant)).properties;
  return `${property?.status} after ${property?.path?.steps.length}: ${property?.reason}`;
}

describe('a clock of seconds is an hour clock', () => {
  test('holds if it shows the hours one by one', async () => {
    expect(await run(clockSpec)).toMatchObject({ outcome: 'holds', complete: true, states: 12 });
  });

  test('is violated if it skips an hour', async () => {
    expect(await outcome(clockSpec, 'skips an hour')).toMatchInlineSnapshot(
      `"violated after 12: no action of hour-clock leads from {hour 2} to {hour 1}; there it can only strike"`,
    );
  });

  test('is violated if it starts at another hour', async () => {
    expect(await outcome(clockSpec, 'starts late')).toMatchInlineSnapshot(
      `"violated after 0: hour-clock does not start in {hour 1}, but in {hour 0}"`,
    );
  });
});

describe('one node owns the token', () => {
  test('holds if the network is reliable', async () => {
    expect(await run(tokenSpec)).toMatchObject({ outcome: 'holds', complete: true });
  });

  test('is violated if the network loses messages', async () => {
    expect(await outcome(tokenSpec, 'loss')).toMatchInlineSnapshot(
      `"violated after 2: no action of possession leads from {owners {member-2}} to {owners {}}; there it can only give member-2"`,
    );
  });

  test('is violated if the network duplicates messages', async () => {
    expect(await outcome(tokenSpec, 'duplication')).toMatchInlineSnapshot(
      `"violated after 4: no action of possession leads from {owners {member-2}} to {owners {member-1, member-2}}; there it can only give member-2"`,
    );
  });
});

describe('each counts one by one', () => {
  test('holds', async () => {
    expect(await run(countingSpec)).toMatchObject({ outcome: 'holds', complete: true, states: 9 });
  });

  test('is violated if a counter skips a number', async () => {
    expect(await outcome(countingSpec, 'leaps')).toMatchInlineSnapshot(
      `"violated after 1: no action of counters leads from {counter {counter-1: {count 0}, counter-2: {count 0}}} to {counter {counter-1: {count 2}, counter-2: {count 0}}}; there it can only raise counter-1 or raise counter-2"`,
    );
  });
});

describe('the parameters of the abstract system', () => {
  const still = system({ name: 'still', define: () => behaviour<object>({}, {}) });
  const withHours = (hours: number) =>
    spec(still, {
      about: 'nothing happens',
      properties: [
        refines('it is an hour clock', hourClock, {
          parameters: () => ({ hours }),
          map: () => ({ hour: 0 }),
        }),
      ],
    });

  test('must be in their ranges', () => {
    expect(() => configure(withHours(25))).toThrowErrorMatchingInlineSnapshot(
      `[ModelError: still: property "it is an hour clock" cannot be built with these parameters: hours=25 is invalid: hours must be an integer from 1 to 24. Try hours=24.]`,
    );
  });
});

test('a map that is not pure is reported by the name of the property', async () => {
  let calls = 0;
  const still = system({ name: 'still', define: () => behaviour({ x: 0 }, {}) });
  const unstable = spec(still, {
    about: 'nothing happens',
    properties: [refines('it is an hour clock', hourClock, { map: () => ({ hour: calls++ }) })],
  });
  await expect(run(unstable)).rejects.toThrowErrorMatchingInlineSnapshot(`
    [ModelError: still: property "it is an hour clock" returned different results for the same input.
      at test/unit/search/refinement/refines.test.ts:92
      input: {x 0}
      one result: {hour 0}
      another: {hour 1}
    A model must be pure: look for Math.random, Date.now, a mutated value, or a Record class created inside the function.]
  `);
});

test('an impure action of the abstract system is reported by its own name', async () => {
  const growing = system({
    name: 'growing',
    define: () =>
      behaviour<{ readonly list: number[] }>(
        { list: [] },
        { grow: ({ list }) => ({ list: [list.push(1)] }) },
      ),
  });
  const one = system({
    name: 'one',
    define: () => behaviour({ x: 0 }, { step: ({ x }) => x === 0 && { x: 1 } }),
  });
  const refining = spec(one, {
    about: 'one step',
    properties: [refines('it grows', growing, { map: ({ x }) => ({ list: x === 0 ? [] : [1] }) })],
  });
  await expect(run(refining)).rejects.toThrow('growing: action "grow" mutates its input');
});

test('the model and the abstract system may each have a record class of their own', async () => {
  const [Hand, Clock] = [Record({ at: 0 }), Record({ at: 0 })];
  const clock = system({
    name: 'clock',
    define: () =>
      behaviour(
        { clock: Clock() },
        { tick: ({ clock: { at } }) => at < 2 && { clock: Clock({ at: at + 1 }) } },
      ),
  });
  const hand = system({
    name: 'hand',
    define: () => behaviour({ at: 0 }, { move: ({ at }) => at < 2 && { at: at + 1 } }),
  });
  for (const engine of ['fast', 'reference'] as const) {
    const configuration = configure(
      spec(hand, {
        about: 'a hand',
        properties: [
          refines('it is a clock', clock, { map: ({ at }) => ({ clock: Hand({ at }) }) }),
        ],
      }),
    );
    expect((await checkConfiguration(configuration, searching('bfs', { engine }))).outcome).toBe(
      'holds',
    );
  }
});
