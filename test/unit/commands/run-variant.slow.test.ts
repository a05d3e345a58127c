import { expect, test } from 'vitest';
import { behaviour, integer, invariant, rulebook, spec, system } from '../../../checker/index.ts';
import { checkConfiguration } from '../../../checker/search/check.ts';
import type { SearchRunner } from '../../../checker/search/engine/search-runner.ts';
import { run } from './cli/fake-io.ts';

const rules = rulebook({ stepOf: (): number => 1 });

/** The variant fails in one step. The original model needs five, and a `cap` of at least 5. */
const jumping = (cap: number, pad: number) =>
  spec(
    system({
      name: 'jumping',
      rules,
      parameters: { cap: integer(4, { from: 1, to: 9 }), pad: integer(1, { from: 1, to: 99 }) },
      define: ({ cap, pad }) =>
        behaviour(
          { n: 0, x: 0, y: 0 },
          {
            add: ({ n }) => n < cap && { n: n + rules.stepOf() },
            x: ({ x }) => x < pad && { x: x + 1 },
            y: ({ y }) => y < pad && { y: y + 1 },
          },
        ),
    }),
    {
      about: 'a counter',
      properties: [invariant('below five', ({ n }) => n < 5)],
      variants: { jumps: { set: { cap, pad, stepOf: () => 5 }, violates: 'below five' } },
    },
  );

const outputOf = async (...args: Parameters<typeof run>) => {
  const { out, code } = await run(...args);
  return { text: out.replaceAll(/\s+/g, ' '), code };
};

const COMMANDS = ['jumping --strict', 'jumping --variant jumps', '--all --strict --update'];
const argumentsOf = (command: string) => ['check', ...command.split(' ')];

test.each(COMMANDS)('check %s sees that the original fails by a longer trace', async (command) => {
  // Even a large pass is followed by a control search, because the variant's settings exceed it.
  const check: SearchRunner = async (...args) => ({
    ...(await checkConfiguration(...args)),
    states: 1e6,
  });
  const { text, code } = await outputOf(argumentsOf(command), [jumping(5, 3)], { check });
  expect(text).toMatch(/original model (also )?violates/);
  expect(code).toBe(1);
});

test('check says that its brief control search was cut short', async () => {
  const { text, code } = await outputOf(argumentsOf('jumping --strict --details'), [
    jumping(4, 99),
  ]);
  expect(text).toContain('the original model was only partly searched');
  expect(code).toBe(0);
});

test.each([
  ['jumping --variant jumps', 1],
  ['--all --update', 3],
])('in check %s, the control search shares the time limit, and says so', async (command, code) => {
  const allowed: (number | undefined)[] = [];
  const check: SearchRunner = async (configuration, options) => {
    const result = await checkConfiguration(configuration, options);
    if (configuration.parameters['pad'] === 1) return result;
    if (configuration.variant !== undefined) {
      return { ...result, seconds: 40 };
    }
    allowed.push(options.limits.seconds);
    return { ...result, stopped: 'time' };
  };
  const line = [...argumentsOf(command), '--max-seconds', '100'];
  const output = await outputOf(line, [jumping(4, 99)], { check });
  expect(output.text).toContain('The original model was only partly searched');
  expect(output.code).toBe(code);
  expect(allowed).toHaveLength(1);
  expect(allowed[0]).toBeLessThan(100);
});

test('a trace that the original model allows too needs no control search', async () => {
  const subject = jumping(5, 3);
  const variants = { jumps: { ...subject.variants['jumps']!, replaces: { stepOf: () => 1 } } };
  const searched: (string | undefined)[] = [];
  const check: SearchRunner = (configuration, options) => {
    searched.push(configuration.variant);
    return checkConfiguration(configuration, options);
  };
  const line = argumentsOf('jumping --variant jumps');
  const { text } = await outputOf(line, [{ ...subject, variants }], { check });
  expect(text).toContain('the original model violates it too');
  expect(searched).toEqual(['jumps']);
});

test.each(COMMANDS)(
  "check %s sees that the original throws with the variant's settings",
  async (command) => {
    const slots = [{ cost: 1 }, { cost: 1 }, { cost: 1 }];
    const model = system({
      name: 'jumping',
      rules,
      parameters: { size: integer(3, { from: 1, to: 9 }) },
      define: ({ size }) =>
        behaviour(
          { n: 0 },
          { take: ({ n }) => n < size && { n: n + rules.stepOf() * slots[n]!.cost } },
        ),
    });
    const subject = spec(model, {
      about: 'there are only three slots',
      properties: [invariant('at most five', ({ n }) => n <= 5)],
      variants: { jumps: { set: { size: 9, stepOf: 6 }, violates: 'at most five' } },
    });
    const { text, code } = await outputOf(argumentsOf(command), [subject]);
    expect(text).toContain('original model throws an exception');
    expect(code).toBe(1);
  },
);
