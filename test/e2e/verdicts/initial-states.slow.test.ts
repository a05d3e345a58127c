import { expect, test } from 'vitest';
import {
  atMost,
  atMostOverall,
  behaviour,
  eventually,
  invariant,
  messagesInFlight,
  type Spec,
  spec,
  system,
  vocabulary,
  weak,
} from '../../../checker/index.ts';
import type { SystemSubject } from '../../../checker/language/model/subject.ts';
import { run } from '../../unit/commands/cli/fake-io.ts';

const shelf = system({
  name: 'shelf',
  define: () =>
    behaviour([{ books: 0 }, { books: 5 }], { add: ({ books }) => ({ books: books + 1 }) }),
});

const shelfSpec: Spec = spec(shelf, {
  about: 'a shelf that may be full already',
  properties: [invariant('no book is owed', ({ books }) => books >= 0)],
  bounds: { most: atMostOverall(2, ({ books }) => books) },
});

type Hello = { readonly kind: 'hello' };
const { role, protocol, step, sendAll } = vocabulary<Hello, 'host' | 'guest'>();

const party = protocol({
  name: 'party',
  roles: () => ({
    host: {
      count: 1,
      role: role<number>({
        initial: ({ all }) => step(3, sendAll(all('guest'), { kind: 'hello' })),
      }),
    },
    guest: { count: 2, role: role<boolean>({ initial: () => false }) },
  }),
});

const partySpec: Spec = spec(party, {
  about: 'a host who greets everybody at once',
  properties: [invariant('there are chairs', ({ host }) => host.includes(3))],
  bounds: { chairs: atMost(3, 'host', (chairs) => chairs), inFlight: messagesInFlight(2) },
});

/** The error of both engines for a model whose initial state is beyond a bound. */
async function refusal(...line: readonly string[]): Promise<string> {
  const all = [shelfSpec, partySpec];
  const fast = await run(['check', ...line], all);
  const reference = await run(['check', ...line, '--engine', 'reference'], all);
  expect(fast).toMatchObject({ code: 2, out: '' });
  expect(reference).toMatchObject({ code: 2, out: '', err: fast.err });
  return fast.err;
}

test('an initial state that exceeds a bound is rejected', async () => {
  expect(await refusal('shelf')).toMatchInlineSnapshot(`
    "shelf: an initial state exceeds the bound most=2: {books 5}. Raise the bound with --set most=…, or change the initial state.
    "
  `);
  expect(await refusal('party', '--set', 'chairs=2')).toMatch(/exceeds the bound chairs=2/);
  expect(await refusal('party', '--set', 'inFlight=1')).toMatch(/exceeds the bound inFlight=1/);
});

test('an initial state on the bound is accepted', async () => {
  expect((await run(['check', 'shelf', '--set', 'most=5'], [shelfSpec])).code).toBe(0);
  expect((await run(['check', 'party'], [partySpec])).code).toBe(0);
});

test('a search that ends before it has counted all initial states does not decide properties', async () => {
  const doors = system({
    name: 'doors',
    define: () => behaviour([{ at: 1 }, { at: 2 }], { enter: ({ at }) => at < 3 && { at: 3 } }),
  });
  const inside = eventually<SystemSubject<{ at: number }>>(
    'somebody is inside',
    ({ at }) => at > 1,
    { fairness: weak('enter') },
  );
  const all = [spec(doors, { about: '', properties: [inside] })];
  expect((await run(['check', 'doors', '--max-states', '1'], all)).code).toBe(3);
  expect((await run(['check', 'doors'], all)).code).toBe(0);
});
