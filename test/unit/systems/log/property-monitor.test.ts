import { expect, test } from 'vitest';
import {
  each,
  eachPair,
  invariant,
  logOf,
  reachable,
  spec,
  vocabulary,
} from '../../../../checker/index.ts';
import { createColours } from '../../../../checker/output/text/colours.ts';
import { formatLogReport } from '../../../../checker/systems/log/report/report.ts';
import { validateLog } from '../../../../checker/systems/log/validate-log.ts';

const { role, protocol, step } = vocabulary<{ readonly kind: 'none' }, 'shop'>();

/** Shops that keep their orders in a crash, and open again when they restart. */
const shops = protocol({
  name: 'shops',
  roles: () => ({
    shop: {
      count: 2,
      role: role<{ readonly orders: number; readonly isOpen: boolean }>({
        initial: () => ({ orders: 0, isOpen: false }),
        durable: ['orders'],
        recover: ({ orders }) => step({ orders, isOpen: true }),
        actions: { order: ({ orders }) => step({ orders: orders + 1, isOpen: true }) },
      }),
    },
  }),
});

test('a process is down between its crash and its restart', () => {
  const shopsSpec = spec(shops, {
    about: 'shops that crash',
    properties: [
      invariant(
        'a shop with orders is open while it is up',
        each(
          'shop',
          ({ orders, isOpen }, { self, world }) => orders === 0 || isOpen || !world.isUp(self),
        ),
      ),
      reachable(
        'only one shop is down',
        eachPair(
          'shop',
          (_, __, { first, second, world }) => world.isUp(first) && !world.isUp(second),
        ),
      ),
      reachable('both shops are down', ({ shop }, { isUp }) =>
        shop.every((_, self) => !isUp(self)),
      ),
    ],
  });
  const mapping = logOf(shops, shopsSpec, { state: {}, message: () => undefined });
  const { results: findings } = validateLog(mapping, [
    { process: 'shop-1', act: 'order' },
    { process: 'shop-1', restarts: true },
  ]).monitor;
  expect([...findings]).toEqual([
    ['only one shop is down', { line: 2, reason: expect.any(String) }],
  ]);
});

test('large states are checked up to a fixed amount of work, and the report says how many', () => {
  /** A page that grows faster than any budget. */
  const pages = protocol({
    name: 'pages',
    roles: () => ({
      shop: {
        count: 1,
        role: role<string>({
          initial: () => '',
          actions: {
            write: (page) => step(`${page}x`),
            fill: () => step('x'.repeat(6_000_000)),
          },
        }),
      },
    }),
  });
  const pagesSpec = spec(pages, {
    about: 'a page',
    properties: [
      invariant(
        'a page has at most 6 million letters',
        each('shop', (page) => page.length <= 6_000_000),
      ),
      reachable(
        'a page has more',
        each('shop', (page) => page.length > 6_000_000),
      ),
    ],
  });
  const mapping = logOf(pages, pagesSpec, { state: {}, message: () => undefined });
  const log = ['write', 'fill', 'write', 'write'].map((act) => ({ process: 'shop', act }));
  const report = formatLogReport(validateLog(mapping, log), createColours(false));
  expect(report).toContain(
    'Properties, checked in the first 2 of 4 states of the log\n  ✓ holds       a page has at most 6 million letters\n',
  );
  expect(report).not.toContain('a page has more');
});
