import { is } from 'immutable';
import { describe, expect, test } from 'vitest';
import * as api from '../../../../checker/index.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../checker/search/check.ts';
import { searching } from '../../../oracles/reference/agreement.ts';
import { pages } from '../../../support/pages.ts';

/** The cells of each row of a table of `docs/explanations/coming-from-tla-or-stateright.md`, without the marks of code. */
function rowsOf(section: string): readonly (readonly string[])[] {
  const [, text = ''] = (
    pages.get('docs/explanations/coming-from-tla-or-stateright.md') ?? ''
  ).split(`\n## ${section}\n`);
  const [own = ''] = text.split('\n## ');
  return [...own.matchAll(/^\| `.*$/gm)].map(([row]) =>
    row
      .split(/(?<!\\)\|/)
      .slice(1, -1)
      .map((cell) => cell.trim().replaceAll('`', '').replaceAll('\\|', '|')),
  );
}

/** Evaluates code of the page, in which some names are known. Its type is not known here. */
const evaluated = (code: string, known: object): never => {
  const result: unknown = new Function(...Object.keys(known), `return ${code};`)(
    ...Object.values(known),
  );
  return result as never;
};

const verdicts = async (model: unknown, properties: readonly unknown[]) => {
  const one = Reflect.apply(api.spec, undefined, [model, { about: '', properties }]);
  const result = await checkConfiguration(configure(one), searching('bfs', { keepGoing: true }));
  return result.properties.map(({ status }) => status);
};

interface Place {
  readonly at: number;
  readonly v: string;
}

/**
 * A system with one run that goes on for ever: `-p(q-)` is first in the states `-` and `p`, and then in `q` and `-` again and again.
 * A cycle of one state is its end.
 */
function runThrough(text: string) {
  const letters = text.replaceAll(/[()]/g, '');
  const loop = text.indexOf('(');
  const place = (at: number): Place => ({ at, v: letters[at] ?? '' });
  return api.system({
    name: 'run',
    define: () =>
      api.behaviour(place(0), {
        go: ({ at }: Place) => place(at + 1 < letters.length ? at + 1 : loop),
      }),
  });
}

const isIn =
  (...letters: readonly string[]) =>
  (state: Place) =>
    letters.includes(state.v);
/** What the letters of the page stand for. In the state `b` both P and Q are true. */
const MEANINGS = {
  P: isIn('p', 'b'),
  Q: isIn('q', 'b'),
  A: (_: Place, after: Place) => isIn('p', 'b')(after),
  R: (letter: string) => isIn(letter),
  S: ['-', 'p'],
};

/** By the definitions of TLA+: runs of which each formula is true, and runs of which it is false. */
const RUNS: Readonly<Record<string, readonly [readonly string[], readonly string[]]>> = {
  '[]P': [['(p)', 'b(pb)'], ['p(-)']],
  '<>P': [
    ['-(p)', 'p(-)'],
    ['(-)', 'q(q-)'],
  ],
  '[]<>P': [['-(p-)', '-(p)'], ['p(-)']],
  '<>[]P': [['-(p)'], ['(p-)', 'p(-)']],
  'P ~> Q': [
    ['p-(q)', '(-)', '(pq)'],
    ['pq(p)', '(p)'],
  ],
  'P => []Q': [
    ['-(p)', 'b(q)'],
    ['b(-)', '(p)'],
  ],
  '[]<>P => []<>Q': [
    ['p(-)', '(pq)'],
    ['(p-)', 'q(p)'],
  ],
  '(\\A i \\in S : []<>R(i)) ~> Q': [
    ['(-pq)', '(p)', '-(p)'],
    ['(-p)', 'q(-p)'],
  ],
  '[][A]_vars': [
    ['-(p)', '(-)'],
    ['p(-)', '--(-)'],
  ],
  '[][A]_v': [['-(p)', '--(-)'], ['p(-)']],
  '<><<A>>_vars': [['-(p)'], ['(-)', 'p(-)']],
  '<>[][A]_vars': [['p-(p)', '(-)'], ['(p-)']],
  '[]<><<A>>_vars': [['(p-)'], ['-(p)', 'p(-)']],
  '[]<>~P \\/ []<><<A>>_vars': [
    ['(p-)', 'p(-)', '(pp)'],
    ['-(p)', '-p(p)'],
  ],
};

test('every temporal formula of the page has example executions', () => {
  expect(rowsOf('Temporal formulas').map(([tla]) => tla)).toEqual(Object.keys(RUNS));
});

describe.each(rowsOf('Temporal formulas'))('%s', (tla, inFormula = '', shorter = '') => {
  const fairness = { fairness: api.weak(api.anyStep) };
  const long = api.formula<never>(
    'long',
    (words) => evaluated(inFormula, { ...words, ...MEANINGS, is }),
    fairness,
  );
  const isLive = /^(eventually|always|leads)/.test(shorter);
  const short = evaluated(
    (shorter || "invariant('…', () => true)").replace(/\)$/, isLive ? ', fairness)' : ')'),
    { ...api, ...MEANINGS, fairness },
  );
  const [[isTrue = [], isFalse = []]] = [RUNS[tla ?? ''] ?? []];
  test.each(isTrue)('is true of %s', async (run) => {
    expect(await verdicts(runThrough(run), [long, short])).toEqual(['holds', 'holds']);
  });
  test.each(isFalse)('is false of %s', async (run) => {
    const expected = ['violated', shorter === '' ? 'holds' : 'violated'];
    expect(await verdicts(runThrough(run), [long, short])).toEqual(expected);
  });
});

/**
 * Two lamps, which may be switched at any time. While the first is on, a bell may ring. By the definitions of TLA+: whether under each
 * assumption the first lamp is on again and again, something happens again and again, and the bell rings. Under none of them both lamps must
 * ever be on at once.
 */
const FAIR: Readonly<Record<string, readonly [boolean, boolean, boolean]>> = {
  '\\A i \\in S : WF_vars(a(i))': [true, true, false],
  '\\A i \\in S : SF_vars(a(i))': [true, true, false],
  '(\\A i \\in S : WF_vars(a(i))) /\\ WF_vars(b)': [true, true, false],
  '(\\A i \\in S : WF_vars(a(i))) /\\ SF_vars(b)': [true, true, true],
  'WF_vars(\\E i \\in S : a(i))': [false, true, false],
  'WF_vars((\\E i \\in S : a(i)) \\/ b)': [false, true, false],
  'WF_vars(Next)': [false, true, false],
  'WF_vars(a(i))': [true, true, false],
  '\\A i \\in S : WF_vars(a(i) \\/ c(i))': [true, true, false],
};

const S = [0, 1];
const lamps = api.system({
  name: 'lamps',
  define: () =>
    api.behaviour(
      { on: [false, false] as readonly boolean[], rung: false },
      {
        a: api.forEach(S, ({ on }, i) => ({ on: on.with(i, !on[i]) })),
        b: ({ on, rung }) => on[0] === true && !rung && { rung: true },
        c: api.forEach(
          S,
          ({ on, rung }, i) => i === 0 && on[0] === true && !rung && { rung: true },
        ),
      },
    ),
});

test('every fairness of the page has verdicts', () => {
  expect(rowsOf('Fairness').map(([tla]) => tla)).toEqual(Object.keys(FAIR));
});

test.each(rowsOf('Fairness'))('%s', async (tla, code = '') => {
  const fairness = { fairness: evaluated(code, { ...api, S, i: 0 }) };
  type Lamps = api.SubjectOf<typeof lamps>;
  const properties = [
    api.alwaysEventually<Lamps>('the first is on', ({ on }) => on[0] === true, fairness),
    api.formula<Lamps>(
      'it goes on',
      ({ always, someStep }) => always(someStep(() => true)),
      fairness,
    ),
    api.eventually<Lamps>('it rings', ({ rung }) => rung, fairness),
    api.eventually<Lamps>('both are on', ({ on }) => on.every((one) => one), fairness),
  ];
  expect((await verdicts(lamps, properties)).map((one) => one === 'holds')).toEqual([
    ...(FAIR[tla ?? ''] ?? []),
    false,
  ]);
});
