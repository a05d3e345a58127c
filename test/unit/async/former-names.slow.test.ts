import { describe, expect, test } from 'vitest';
import { check } from '../../../checker/commands/library/check.ts';
import {
  behaviour,
  inEveryOrder,
  integer,
  invariant,
  spec,
  system,
} from '../../../checker/index.ts';
import { run } from '../commands/cli/fake-io.ts';

const createStore = () => ({
  value: 0,
  async add() {
    this.value++;
  },
});

const addThree = async ({ store }: { readonly store: { add(): Promise<void> } }) => {
  await Promise.all([store.add(), store.add(), store.add()]);
};

const tasks = { ann: addThree, bob: addThree };
const snapshots = inEveryOrder({ name: 'counter', world: { store: createStore() }, tasks });
const live = inEveryOrder({ name: 'counter', world: () => ({ store: createStore() }), tasks });

const about = 'two tasks count';
const properties = [invariant('is true', () => true)];
const scopes = { current: { preemptions: 0, maxSteps: 2 }, former: { interruptions: 0 } };

describe.each([
  ['snapshots', spec(snapshots, { about, properties, scopes })],
  ['live fakes', spec(live, { about, properties, scopes })],
])('with %s', (_, counter) => {
  const checkWith = (options: string) => run(`check counter ${options}`.split(' '), [counter]);

  test('reports use the current names', async () => {
    const { out } = await checkWith('--details');
    expect(out).toMatch(/scope .* maxSteps .*\n.*\n +current +2 /);
    expect(out).toContain('--set maxSteps=4');
    expect(out).not.toMatch(/interruptions|answers/);
  });

  test.each(['maxSteps', 'answers'])('--set and --sweep accept %s', async (name) => {
    const { out } = await checkWith(`--scope former --set ${name}=3 --format json`);
    expect(JSON.parse(out).parameters).toMatchObject({ interruptions: 0, answers: 3 });
    expect(out).not.toContain('"maxSteps"');
    const sweep = await checkWith(`--scope former --sweep ${name}=3,4`);
    expect(sweep.out).toMatch(/maxSteps +outcome/);
  });

  test.each([
    ['preemptions=1 --set interruptions=1', 'interruptions is the former name of preemptions'],
    ['interruptions=x', 'preemptions must be an integer'],
    ['preemption=1', 'Did you mean preemptions?'],
  ])('--set %s is rejected', async (settings, message) => {
    const { code, err } = await checkWith(`--set ${settings}`);
    expect({ code, err }).toEqual({ code: 2, err: expect.stringContaining(message) });
  });
});

test('a trace is saved with the former names, and shown with the current ones', async () => {
  const counter = spec(snapshots, {
    about,
    properties: [invariant('is below 2', ({ store }) => store.value < 2)],
    variants: { serial: { set: { preemptions: 0 }, violates: 'is below 2' } },
  });
  const { trace, text } = (await check(counter, { variant: 'serial' })).counterexample!;
  expect(trace).toMatchObject({ parameters: { interruptions: 0 }, instead: { interruptions: 2 } });
  expect(text).toContain('preemptions to 0 instead of 2');
  expect(text).not.toMatch(/interruptions|answers/);
  const continued = await check(counter, { from: trace, set: { preemptions: 1 } });
  expect(continued.counterexample?.trace.parameters).toMatchObject({ interruptions: 1 });
});

test('properties read a bound under either name', async () => {
  const counter = spec(snapshots, {
    about,
    properties: ({ preemptions, interruptions }) => [
      invariant('both are 1', () => preemptions === 1 && interruptions === 1),
    ],
  });
  expect(await check(counter, { set: { preemptions: 1 } })).toMatchObject({ outcome: 'holds' });
});

test("a user's own parameter keeps its name and meaning", async () => {
  const parameters = { maxSteps: integer(7, { from: 0, to: 9 }) };
  const model = inEveryOrder({ name: 'own', parameters, world: { store: createStore() }, tasks });
  const own = spec(model, { about, properties });
  const { diagnostics } = await check(own, { set: { maxSteps: 9, answers: 1 } });
  expect(JSON.stringify(diagnostics)).toContain('--set answers=2');
});

test('a model without async code keeps a parameter that has a former name', async () => {
  const model = system({
    name: 'quiz',
    parameters: { answers: integer(1, { from: 0, to: 9 }) },
    define: () => behaviour({ score: 0 }, { win: () => ({ score: 1 }) }),
  });
  const specs = [spec(model, { about, properties })];
  expect((await run(['check', 'quiz'], specs)).out).toContain('answers = 1');
  expect(await run(['check', 'quiz', '--set', 'maxSteps=2'], specs)).toMatchObject({ code: 2 });
});

test('a definition may not use both names', () => {
  const world = { store: createStore() };
  expect(() => inEveryOrder({ name: 'both', world, tasks, runs: tasks })).toThrow(
    'both: runs is the former name of tasks, and both are set. Remove runs.',
  );
  const scopes = { both: { maxSteps: 1, answers: 1 } };
  expect(() => spec(snapshots, { about, properties, scopes })).toThrow('Remove answers.');
});
