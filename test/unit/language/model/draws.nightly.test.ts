import { expect, test } from 'vitest';
import {
  atRandom,
  behaviour,
  eventually,
  formula,
  invariant,
  randomTicks,
  spec,
  system,
  vocabulary,
} from '../../../../checker/index.ts';
import { drawOf, toAlternatives } from '../../../../checker/language/model/effects.ts';
import { checkCommand } from '../../commands/cli/fake-io.ts';
import { walkSpec } from '../../search/liveness/random-walks.ts';

const { role, mutableRole, protocol, step, start } = vocabulary<never, 'node', 'a' | 'b'>();

test('the random durations of one step are one draw, with an outcome for each combination', () => {
  const outcomes = toAlternatives(
    step(0, start('a', randomTicks(1, 2)), start('b', randomTicks(3, 4))),
  );
  expect(outcomes).toMatchObject(
    [1, 2].flatMap((a) => [3, 4].map((b) => ({ timers: [{ ticks: a }, { ticks: b }] }))),
  );
  expect([...new Set(outcomes.map(drawOf))]).toEqual([{}]);
});

test('two steps with random durations are separate draws, unless atRandom joins them', () => {
  const steps = [0, 1].map((next) => step(next, start('a', randomTicks(1, 2))));
  const countDraws = (result: unknown) => new Set(toAlternatives(result).map(drawOf)).size;
  expect(countDraws(steps)).toBe(2);
  expect(countDraws(atRandom(steps).map((one) => one.withChoice(one.next)))).toBe(1);
});

test.each([
  [3, 2],
  [-1, 2],
  [1, 2.5],
  [1, 21],
])('randomTicks(%d, %d) is rejected', (from, to) => {
  expect(() => randomTicks(from, to)).toThrow(`randomTicks(${from}, ${to}) is invalid`);
});

test('atRandom takes only steps', () => {
  // @ts-expect-error
  expect(() => atRandom([step(0), false])).toThrow(
    "takes an array of a role's steps, but found false",
  );
});

test('other probabilities and formulas are rejected', () => {
  // @ts-expect-error
  expect(() => eventually('p', () => true, { probability: 0.5 })).toThrow('no other probability');
  // @ts-expect-error
  expect(() => formula('p', ({ always }) => always(() => true), { probability: 1 })).toThrow(
    'probability',
  );
});

const machine = system({
  name: 'machine',
  define: () => behaviour({ at: 0 }, { go: () => ({ at: 1 }) }),
});

function mutable(go: (start: (timer: 'a', ticks: number) => void) => unknown) {
  const node = mutableRole({
    initial: () => ({ at: 0 }),
    actions: { go: (_, context) => go(context.start) },
    timers: { a: () => {} },
  });
  return protocol({ name: 'mutable', roles: () => ({ node: { count: 1, role: node } }) });
}

const almostSure = {
  about: 'a rejected model',
  properties: [eventually('p', () => true, { probability: 1 })],
};
const safe = { about: 'a rejected model', properties: [invariant('p', () => true)] };

test.each([
  ['the option on a state machine', spec(machine, almostSure), 'only the pure roles of a protocol'],
  [
    'the option with a mutable role',
    spec(
      mutable(() => {}),
      almostSure,
    ),
    'the role node is mutable',
  ],
  [
    'atRandom in a mutable role',
    spec(
      mutable(() => atRandom([step(0)])),
      safe,
    ),
    'only pure roles can draw',
  ],
  [
    'randomTicks in a mutable role',
    // The types forbid this call.
    spec(
      mutable((start) => Reflect.apply(start, undefined, ['a', randomTicks(1, 2)])),
      safe,
    ),
    'only pure roles can draw',
  ],
])('%s is rejected', async (_, declared, message) => {
  expect(await checkCommand(declared)).toMatchObject({
    code: 2,
    text: expect.stringContaining(message),
  });
});

test('unlimited torn writes are rejected, because each picks an outcome', async () => {
  const node = role({ initial: () => ({ at: 0 }), durable: ['at'] });
  const model = protocol({ name: 'torn', roles: () => ({ node: { count: 1, role: node } }) });
  const faults = { crash: 'unlimited', restart: 'unlimited', tornWrite: 'unlimited' } as const;
  const { text } = await checkCommand(spec(model, { ...almostSure, faults }));
  expect(text).toContain('Give tornWrite a finite budget');
});

test.each([
  [[], '✓ it arrives (with probability 1)'],
  [['--details'], '✓ holds it arrives (with probability 1)'],
  [['--format', 'json'], '"probability": 1'],
  [['--output', 'junit=report.xml'], 'It holds with probability 1.'],
])('a pass names the probability with the options %j', async (options, expected) => {
  const { text, files } = await checkCommand(walkSpec([[[1, 9]], [[0]]]), ...options);
  expect(files.get('report.xml') ?? text).toContain(expected);
});
