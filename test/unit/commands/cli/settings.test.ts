import { expect, test } from 'vitest';
import { behaviour, choice, integer, invariant, spec, system } from '../../../../checker/index.ts';
import { run } from './fake-io.ts';

const shopSpec = spec(
  system({
    name: 'shop',
    parameters: {
      customers: integer(1, { from: 0, to: 9000 }),
      open: false,
      mode: choice('self-service', 'counter'),
    },
    define: () => behaviour({ at: 0 }, { enter: () => ({ at: 1 }) }),
  }),
  { about: 'a shop', properties: [invariant('is small', ({ at }) => at < 9)] },
);

const BY_DEFAULT = { customers: 1, open: false, mode: 'self-service' };

test.each([
  [['--set', 'customers=2 '], { customers: 2 }],
  [['--set', 'customers = 2'], { customers: 2 }],
  [['--set=customers=2'], { customers: 2 }],
  [['--set', 'customers=2,open=true'], { customers: 2, open: true }],
  [['--set', "mode='counter'"], { mode: 'counter' }],
  [['--set', '“mode=counter”'], { mode: 'counter' }],
])('%j', async (options, chosen) => {
  const line = ['check', 'shop', ...options, '--format', 'json', '--max-states', '1e3'];
  const { code, out, err } = await run(line, [shopSpec]);
  expect({ code, err }).toEqual({ code: 0, err: '' });
  expect(JSON.parse(out).parameters).toEqual({ ...BY_DEFAULT, ...chosen });
});

test.each([
  ['customers=1_000', 'customers=1000'],
  ['customers=1e3', 'customers=1000'],
  ['customers=２', 'customers=2'],
  ['open=TRUE', 'open=true'],
  ['open=yes', 'open=true'],
  ['open=0', 'open=false'],
  ['mode=Counter', 'mode=counter'],
])('%s is rejected with the right form, %s', async (typed, right) => {
  const { code, err } = await run(['check', 'shop', '--set', typed], [shopSpec]);
  expect(code).toBe(2);
  expect(err).toMatch(new RegExp(`^${typed} is invalid: .* Try ${right}.\n$`));
});
