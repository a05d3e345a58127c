import { List, Set } from 'immutable';
import { expect, test } from 'vitest';
import { behaviour, invariant, type SubjectOf, spec, system } from '../../../checker/index.ts';
import { configure } from '../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../checker/search/check.ts';
import { searching } from '../../oracles/reference/agreement.ts';

const IDLE = { at: 'idle' };

interface State {
  readonly n: number;
  readonly mode: { readonly at: string };
  readonly names: Set<string>;
  readonly jobs: List<{ readonly at: number }>;
}

const counter = system({
  name: 'counter',
  define: () =>
    behaviour<State>(
      { n: 0, mode: { at: 'busy' }, names: Set(['a', 'b']), jobs: List() },
      {
        next: ({ n }) =>
          n < 9000 && {
            n: n + 1,
            mode: { at: n + 1 === 5003 ? 'idle' : 'busy' },
            jobs: List([{ at: n + 1 }]),
          },
      },
    ),
});

test.each<[string, (state: State) => boolean, string]>([
  ['compares with a constant by identity', ({ mode }) => mode !== IDLE, 'instead of ==='],
  [
    'depends on the order of a set',
    ({ n, names }) => n !== 5003 || names.first() === 'a',
    'may iterate in different orders',
  ],
  [
    'searches for a new object',
    ({ jobs }) => !jobs.includes({ at: 5003 }),
    'searches for a new object with includes',
  ],
])('a property that %s, in one state of 9,000, is rejected by its name', async (_, holds, why) => {
  const properties = [invariant<SubjectOf<typeof counter>>('one state', holds)];
  const checked = checkConfiguration(
    configure(spec(counter, { about: '', properties })),
    searching('bfs'),
  );
  await expect(checked).rejects.toThrow('counter: property "one state"');
  await expect(checked).rejects.toThrow(why);
});

test('the direct engine tests each of the first states, too', async () => {
  const properties = [
    invariant<SubjectOf<typeof counter>>(
      'one state',
      ({ n, names }) => n !== 1003 || names.first() === 'a',
    ),
  ];
  const options = searching('bfs', { engine: 'plain' });
  const checked = checkConfiguration(configure(spec(counter, { about: '', properties })), options);
  await expect(checked).rejects.toThrow('may iterate in different orders');
});
