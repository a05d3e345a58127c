import { describe, expect, test } from 'vitest';
import {
  integer,
  invariant,
  logOf,
  rulebook,
  type Spec,
  spec,
  vocabulary,
} from '../../../../checker/index.ts';
import type { World } from '../../../../checker/language/model/subject.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import type { Selection } from '../../../../checker/language/spec/selection.ts';
import { generateTestCases } from '../../../../checker/systems/driving/test-cases.ts';
import { validateLog } from '../../../../checker/systems/log/validate-log.ts';
import { checkCommand, run } from '../../commands/cli/fake-io.ts';

const { role, protocol, step, send } = vocabulary<{ kind: 'hello' }, 'node'>();
const node = role<boolean>({
  initial: ({ self }) => step(false, send(self, { kind: 'hello' })),
  on: { hello: () => step(true) },
});
const roles = () => ({ node: { count: 1, role: node } });
const model = protocol({ name: 'echo', roles });
const base = {
  about: 'a node greets itself',
  synchronous: true,
  properties: [
    invariant('one message', (_, world) => (world as World<unknown>).inFlight.size <= 1),
  ],
};

function rangeOf(of: Spec, selection: Partial<Selection> = {}) {
  const { minLatency, maxLatency } = configure(of, selection).environment;
  return [minLatency, maxLatency];
}

test('the spec, its scopes, its variants and --set each choose a latency', () => {
  const echo = spec(model, {
    ...base,
    latency: { min: 1, max: 2 },
    scopes: {
      exact: { latency: 3 },
      range: { latency: { min: 0, max: 4 } },
      early: { minLatency: 0 },
    },
    variants: { slow: { set: { latency: { min: 5, max: 6 } }, violates: 'one message' } },
  });
  expect(rangeOf(spec(model, base))).toEqual([0, 0]);
  expect(rangeOf(spec(model, base), { set: { maxLatency: '2' } })).toEqual([0, 2]);
  expect(rangeOf(echo)).toEqual([1, 2]);
  expect(rangeOf(echo, { scope: 'exact' })).toEqual([3, 3]);
  expect(rangeOf(echo, { scope: 'range' })).toEqual([0, 4]);
  expect(rangeOf(echo, { scope: 'early' })).toEqual([0, 2]);
  expect(rangeOf(echo, { scope: 'exact', variant: 'slow' })).toEqual([5, 6]);
  expect(rangeOf(echo, { variant: 'slow', set: { latency: '1' } })).toEqual([1, 1]);
  expect(rangeOf(echo, { set: { maxLatency: 4, latency: 2 } })).toEqual([2, 4]);
});

describe("a model's own names keep their meaning", () => {
  const own = (name: string) =>
    protocol({ name: 'echo', parameters: { [name]: integer(3, { from: 0, to: 9 }) }, roles });

  test('a parameter named latency', async () => {
    const echo = spec(own('latency'), base);
    const { text } = await checkCommand(echo, '--set', 'latency=5', '--set', 'maxLatency=1');
    expect(text).toContain('latency = 5; synchronous = true; network latency = 0 to 1');
  });

  test('a parameter named like a limit, which rules a latency out', async () => {
    const echo = spec(own('maxLatency'), base);
    expect((await checkCommand(echo)).text).toContain(
      'maxLatency = 3; synchronous = true; latency = 0',
    );
    const conflict = 'a parameter, bound or rule is named maxLatency';
    expect(() => configure(echo, { set: { latency: 1 } })).toThrow(conflict);
    expect(() => configure(echo, { set: { minLatency: 1 } })).toThrow(conflict);
    expect(() => spec(own('maxLatency'), { ...base, latency: 1 })).toThrow(conflict);
  });

  test('a rule', () => {
    const rules = rulebook({ latency: () => 1 });
    const echo = spec(protocol({ name: 'echo', rules, roles }), base);
    const { environment, replacedRules } = configure(echo, { set: { latency: 2 } });
    expect([environment.maxLatency, replacedRules]).toEqual([0, ['latency']]);
  });
});

test('a latency that cannot be checked is rejected with its remedy', async () => {
  const rejection = async (of: Spec, setting: string) => {
    const { code, text } = await checkCommand(of, '--set', setting);
    return `${code}:${text.startsWith(' ') ? '' : ' '}${text.trimEnd()}`;
  };
  const slow = spec(model, { ...base, latency: 1 });
  expect([
    await rejection(slow, 'latency=1..2'),
    await rejection(slow, 'minLatency=2'),
    await rejection(slow, 'synchronous=false'),
    await rejection(spec(model, { ...base, network: 'any' }), 'latency=1'),
    await rejection(spec(model, { ...base, connections: 'all' }), 'latency=1'),
    await rejection(spec(model, { ...base, equalMessages: 'merged' }), 'maxLatency=1'),
  ]).toMatchInlineSnapshot(`
    [
      "2: latency=1..2 is invalid: latency must be an integer from 0 to 100. Try latency=0. For a range, set minLatency and maxLatency.",
      "2: echo: minLatency=2 exceeds maxLatency=1. Raise maxLatency, or set latency=2 for exactly that many ticks.",
      "2: echo: a latency of 1 needs synchronous=true, because messages can otherwise take any time. Set that too, after which a pass says nothing about slower messages, or set latency=0 to allow any delay.",
      "2: echo: a latency of 1 cannot be combined with network=any, which has no limit on delays. Use another network, or set latency=0.",
      "2: echo: a latency of 1 cannot be combined with connections, whose notices take no time. Check the two in separate specs, although neither pass then covers them together.",
      "2: echo: a latency of 0 to 1 cannot be combined with equalMessages: 'merged', because equal messages that were sent at different times also arrive at different times. Remove equalMessages.",
    ]
  `);
  expect(() => spec(model, { ...base, latency: -1 })).toThrow('minLatency=-1 is invalid');
  // @ts-expect-error A range needs both ends.
  expect(() => spec(model, { ...base, scopes: { open: { latency: { min: 1 } } } })).toThrow(
    'must be a number or { min, max }',
  );
});

test('trace validation and model-based tests reject a latency', async () => {
  const slow = spec(model, { ...base, latency: 1 });
  expect(() =>
    validateLog(logOf(model, slow, { state: {}, message: (message) => message }), []),
  ).toThrow(
    'echo: trace validation does not support a latency, which is 1 here. Set latency to 0 for it, which leaves the delays of messages unchecked.',
  );
  await expect(generateTestCases(slow)).rejects.toThrow('model-based testing does not support');
  expect(await generateTestCases(slow, { set: { latency: 0 } })).toHaveLength(1);
});

test('a report states the latency of each synchronous scope, and of no other', async () => {
  const scopes = { instant: {}, slow: { maxLatency: 2 }, untimed: { synchronous: false } };
  const { out } = await checkCommand(spec(model, { ...base, scopes }));
  expect(out.match(/ {2}scope \(.*?\n\n/s)?.[0]).toMatchInlineSnapshot(`
    "  scope (one search each)  synchronous  latency  max. faults
      slow                     true         0 to 2   none
      instant                  true         0        none
      untimed                  false        any      none

    "
  `);
  const untimed = await checkCommand(spec(model, { ...base, synchronous: false }));
  expect(untimed.out).not.toContain('latency');
});

test.each([
  [{ latency: 1 }, 'the latency was 1 to 2, and is now 1'],
  [{ latency: { min: 2, max: 3 } }, 'the latency was 1 to 2, and is now 2 to 3'],
  [{}, 'the latency was 1 to 2, and is now 0'],
  [{ latency: { min: 0, max: 3 } }, undefined],
  [{ synchronous: false }, undefined],
])('--all compares a latency of 1 to 2 with %j', async (fields, change) => {
  const before = spec(model, { ...base, latency: { min: 1, max: 2 } });
  const { files } = await run(['check', '--all', '--update'], [before]);
  const { out } = await run(['check', '--all'], [spec(model, { ...base, ...fields })], { files });
  expect(out.match(/weaker.*/is)?.[0].match(/the latency was [\w ,]+\d/)?.[0]).toBe(change);
  expect(out).not.toMatch(/m..Latency went/);
});
