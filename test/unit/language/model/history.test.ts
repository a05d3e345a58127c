import { expect, test } from 'vitest';
import { invariant, observe, spec, vocabulary } from '../../../../checker/index.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { canonicalKey } from '../../../../checker/language/values/canonical-key.ts';
import { checkConfiguration } from '../../../../checker/search/check.ts';
import { searching } from '../../../oracles/reference/agreement.ts';

const { role, protocol, step } = vocabulary<{ readonly kind: 'never' }, 'counter'>();

const counter = protocol({
  name: 'counter',
  roles: () => ({
    counter: {
      count: 1,
      role: role<number>({
        initial: () => [step(0), step(10)],
        actions: { count: (at) => at % 10 < 3 && step(at + 1) },
      }),
    },
  }),
});

/** The history after each number; 0 and 10 give the initial ones. */
const HISTORIES: { readonly [what: string]: (at: number) => unknown } = {
  'loses a field': (at) => (at === 3 ? { at } : { at, last: 'a' }),
  'gets a field': (at) => (at === 3 ? { at, last: 'a' } : { at }),
  'becomes null': (at) => (at === 3 ? null : { at }),
  'becomes a number': (at) => (at === 3 ? at : { at }),
  'begins with fields in two orders': (at) => (at < 10 ? { at, last: 'a' } : { last: 'a', at }),
  'begins as two kinds of values': (at) => (at < 10 ? { at } : null),
};

test.each(Object.keys(HISTORIES))('a history that %s is kept as it is', async (what) => {
  const historyAt = (at = 0) => HISTORIES[what]?.(at);
  const observed = observe(counter, {
    initial: ({ counter: all }) => historyAt(all.first()),
    note: { counter: (_, at) => at },
    record: (_, at: number) => historyAt(at),
  });
  const kept = spec(observed, {
    about: what,
    properties: [
      invariant('it is as recorded', ({ counter: all }, { history }) =>
        all.every((at) => canonicalKey(history) === canonicalKey(historyAt(at))),
      ),
    ],
  });
  for (const engine of ['fast', 'reference'] as const)
    expect(await checkConfiguration(configure(kept), searching('bfs', { engine }))).toMatchObject({
      outcome: 'holds',
      states: 8,
    });
});
