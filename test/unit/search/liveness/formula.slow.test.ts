import { describe, expect, test } from 'vitest';
import {
  anyStep,
  atMostOverall,
  because,
  behaviour,
  formula,
  type ProcessId,
  type Rising,
  rising,
  type Spec,
  type SubjectOf,
  spec,
  strong,
  system,
  vocabulary,
  weak,
} from '../../../../checker/index.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../checker/search/check.ts';
import { searching } from '../../../oracles/reference/agreement.ts';
import { runs } from '../../../support/samples.ts';
import { compareFormulas } from './random-formulas.ts';

test('the verdicts of random formulas agree with the oracle', () => compareFormulas(runs(1000)));

const decided = async (one: Spec) =>
  (await checkConfiguration(configure(one), searching('bfs', { keepGoing: true }))).properties.map(
    ({ status, reason }) => (reason === undefined ? status : `${status}: ${reason}`),
  );

const light = system({
  name: 'light',
  define: () =>
    behaviour(
      { color: 'off', turns: 0 },
      {
        start: ({ color }) => color === 'off' && { color: 'red' },
        go: ({ color }) => color === 'red' && { color: 'green' },
        stop: ({ color }) => color === 'green' && { color: 'red' },
        count: ({ turns }) => turns < 2 && { turns: turns + 1 },
      },
    ),
});
type Light = Parameters<Parameters<typeof formula<SubjectOf<typeof light>>>[1]>[0];

const about = (build: (words: Light) => ReturnType<Light['always']>, ...fair: string[]) =>
  spec(light, { about: '', properties: [formula('it is so', build, { fairness: weak(...fair) })] });

test('the execution ends with the step that makes the formula false, if it may', async () => {
  const counting = about(({ always }) => always(({ turns }) => turns < 2));
  const { properties } = await checkConfiguration(configure(counting), searching('bfs'));
  expect(properties[0]?.path?.steps.length).toBe(2);
});

describe('the report says which part fails, and where', () => {
  const isGreen = ({ color }: { readonly color: string }) => color === 'green';
  test.each<readonly [string, Spec]>([
    ['a state', about(({ always }) => always(({ turns }) => turns < 2))],
    ['a reason', about(({ always }) => always(({ turns }) => turns < 1 || because('two turns')))],
    ['a named predicate', about(({ always, eventually }) => always(eventually(isGreen)), 'start')],
    [
      'the conclusion of an implication',
      about(
        ({ always, eventually, implies }) =>
          implies(
            always(eventually(isGreen)),
            eventually(({ turns }) => turns === 2),
          ),
        ...['start', 'go', 'stop'],
      ),
    ],
    ['a step', about(({ everyStep }) => everyStep((_, after) => after.color !== 'green'))],
    [
      'steps again and again',
      about(({ always, someStep }) => always(someStep((_, after) => isGreen(after)))),
    ],
    [
      'a part of a conjunction',
      about(({ and, eventually, not }) => and(not(isGreen), eventually(isGreen)), 'start'),
    ],
  ])('%s', async (_, one) => {
    expect(await decided(one)).toMatchSnapshot();
  });
});

test('formulas can refer to the processes of a role', async () => {
  const { role, protocol, step } = vocabulary<{ readonly kind: 'none' }, 'node'>();
  const node = role<boolean>({
    initial: () => false,
    actions: { wake: (is) => !is && step(true), sleep: (is) => is && step(false) },
  });
  const nodes = protocol({ name: 'nodes', roles: () => ({ node: { count: 2, role: node } }) });
  const awake = (name: string, role: 'node') =>
    formula<SubjectOf<typeof nodes>>(
      name,
      ({ all, always, eventually, and }) => {
        const isUp = (id: ProcessId) => always(eventually(({ node }) => node.get(id) === true));
        return and(...all(role).map(isUp));
      },
      { fairness: strong('wake') },
    );
  expect(
    await decided(spec(nodes, { about: '', properties: [awake('all wake again', 'node')] })),
  ).toEqual(['holds']);
  const unknown = spec(nodes, { about: '', properties: [awake('x', 'nobody' as 'node')] });
  expect(() => configure(unknown)).toThrowErrorMatchingInlineSnapshot(
    `[ModelError: nodes: property "x" cannot be built with these parameters: There is no role named "nobody". Did you mean node?]`,
  );
});

test('a formula is undecided if an execution that a bound prunes could make it false', async () => {
  const bounded = (build: (words: Light) => ReturnType<Light['always']>) =>
    spec(light, {
      about: '',
      properties: [formula('it is so', build, { fairness: weak('count', 'start') })],
      bounds: { most: atMostOverall(1, ({ turns }) => turns) },
    });
  const [open] = await decided(bounded(({ always }) => always(({ turns }) => turns < 2)));
  expect(open).toContain(
    'undecided: before it is settled, an execution can reach a state in which a bound',
  );
  expect(await decided(bounded(({ eventually }) => eventually(({ turns }) => turns < 2)))).toEqual([
    'holds',
  ]);
});

describe('many conditions, as fairness is written in TLA+', () => {
  const players = Array.from({ length: 14 }, (_, place) => place);
  const game = system({
    name: 'game',
    define: () =>
      behaviour(
        { turn: 0, over: false },
        {
          next: ({ turn }) => ({ turn: (turn + 1) % players.length }),
          end: ({ turn, over }) => turn === 1 && !over && { over: true },
        },
      ),
  });
  type Game = Parameters<Parameters<typeof formula<SubjectOf<typeof game>>>[1]>[0];
  const isOver = ({ over }: { readonly over: boolean }) => over;
  /** Whether the game ends if the condition is true for each player. */
  const endsIf = async (condition: (words: Game, one: number) => ReturnType<Game['always']>) => {
    const ends = formula<SubjectOf<typeof game>>('the game ends', (words) =>
      words.always(
        words.implies(
          words.and(...players.map((one) => condition(words, one))),
          words.eventually(isOver),
        ),
      ),
    );
    return (await decided(spec(game, { about: '', properties: [ends] })))[0]?.split(':')[0];
  };

  test('[]<>P: each has a turn infinitely often', async () => {
    expect(
      await endsIf(({ always, eventually }, one) => always(eventually(({ turn }) => turn === one))),
    ).toBe('violated');
    // Nobody has two turns at once.
    expect(
      await endsIf(({ always, eventually }, one) =>
        always(eventually(({ turn }) => turn === one && turn === 1 - one)),
      ),
    ).toBe('holds');
  });

  test('<>[]P: each has no turn from some time on', async () => {
    expect(
      await endsIf(({ always, eventually }, one) => eventually(always(({ turn }) => turn !== one))),
    ).toBe('holds');
    expect(
      await endsIf(({ always, eventually }, one) =>
        eventually(always(({ turn }) => turn <= one + 20)),
      ),
    ).toBe('violated');
  });

  test('[]<>P or []<><<A>>: weak fairness of each step, and of the end', async () => {
    const whileOn = ({ always, eventually, or, someStep }: Game, one: number) =>
      or(
        always(eventually(({ turn }) => turn !== one)),
        always(someStep((before, after) => before.turn === one && after.turn !== one)),
      );
    expect(await endsIf(whileOn)).toBe('violated');
    expect(
      await endsIf((words, one) =>
        one === 0
          ? words.always(words.someStep((before, after) => after.over && !before.over))
          : whileOn(words, one),
      ),
    ).toBe('holds');
  });
});

test('a formula that is too large is rejected by name', async () => {
  const steps = Array.from({ length: 13 }, (_, turns) => turns);
  const large = about(({ or, always }) =>
    or(...steps.map((one) => always(({ turns }) => turns !== one))),
  );
  await expect(decided(large)).rejects.toThrowErrorMatchingInlineSnapshot(
    `[ModelError: formula "it is so" is too large. Split it into several properties.]`,
  );
});

test('a formula that is not built from the temporal operators is rejected', () => {
  const wrong = (build: unknown) => () => configure(Reflect.apply(about, undefined, [build]));
  expect(wrong(() => true)).toThrowErrorMatchingInlineSnapshot(
    `[ModelError: light: property "it is so" cannot be built with these parameters: formula: result is true; it must be a function of the state, or created with always, eventually or another temporal operator.]`,
  );
  expect(
    wrong(({ always }: Light) => Reflect.apply(always, undefined, ['green'])),
  ).toThrowErrorMatchingInlineSnapshot(
    `[ModelError: light: property "it is so" cannot be built with these parameters: always: part is "green"; it must be a function of the state, or created with always, eventually or another temporal operator.]`,
  );
});

test('with rising numbers a formula reads states, and rejects steps', async () => {
  type Term = Rising<'term'>;
  const Term = rising('term');
  const terms = system({
    name: 'terms',
    define: () =>
      behaviour<{ readonly old: Term; readonly now: Term }>(
        { old: Term.first, now: Term.first },
        {
          rise: ({ old, now }) => old === now && { now: now.next },
          follow: ({ old, now }) => old !== now && { old: now },
        },
      ),
  });
  const about = (build: Parameters<typeof formula<SubjectOf<typeof terms>>>[1]) =>
    spec(terms, {
      about: '',
      properties: [formula('it is so', build, { fairness: weak(anyStep) })],
      rising: { term: 1 },
    });
  const isEven = ({ old, now }: { readonly old: Term; readonly now: Term }) => old === now;
  expect(await decided(about(({ always, eventually }) => always(eventually(isEven))))).toEqual([
    'holds',
  ]);
  const [never] = await decided(about(({ always, eventually }) => eventually(always(isEven))));
  expect(never).toContain('violated: from the start, it is never true that always isEven');
  await expect(
    decided(about(({ someStep }) => someStep(() => true))),
  ).rejects.toThrowErrorMatchingInlineSnapshot(
    `[ModelError: terms: property "it is so" has a step predicate, which cannot be evaluated when states that differ only by a shift of rising numbers are merged. Check it with --set rising=false.]`,
  );
});
