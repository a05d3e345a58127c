import { expect, test } from 'vitest';
import {
  behaviour,
  each,
  eventually,
  invariant,
  refines,
  spec,
  system,
  vocabulary,
  weak,
} from '../../../../../checker/index.ts';
import { configure } from '../../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../../checker/search/check.ts';
import { searching } from '../../../../oracles/reference/agreement.ts';

const { role, protocol, step, sendAll } = vocabulary<{ readonly kind: 'news' | 'end' }, 'teller'>();

/** Once a teller has told, the states differ only in their inboxes. */
const tellers = protocol({
  name: 'tellers',
  roles: () => ({
    teller: {
      count: 3,
      role: role<boolean>({
        initial: () => false,
        actions: {
          tell: (told, { peers }) => !told && step(true, sendAll(peers, { kind: 'news' })),
        },
        on: { news: () => false, end: () => false },
      }),
    },
  }),
});

const neverQuiet = system({
  name: 'never quiet',
  define: () => behaviour({ isQuiet: false }, { stay: () => ({ isQuiet: false }) }),
});

test('predicates that read an inbox only late are evaluated in every state', async () => {
  const late = spec(tellers, {
    about: 'predicates that read an inbox only late',
    properties: [
      invariant('whole', ({ teller }, { inFlight }) => teller.includes(false) || inFlight.size > 0),
      invariant(
        'each',
        each('teller', (told, { world }) => !told || world.inFlight.size > 0),
      ),
      refines('refinement', neverQuiet, {
        map: ({ teller }, { inFlight }) => ({
          isQuiet: !teller.includes(false) && inFlight.isEmpty(),
        }),
      }),
      eventually(
        'quiet',
        ({ teller }, { inFlight }) => !teller.includes(false) && inFlight.isEmpty(),
        { fairness: [weak('tell', 'receive news')] },
      ),
    ],
  });
  const configuration = configure(late);
  const results = [];
  for (const property of configuration.properties) {
    const one = { ...configuration, properties: [property] };
    results.push(...(await checkConfiguration(one, searching('bfs'))).properties);
  }
  expect(results.map(({ status }) => status)).toEqual([
    'violated',
    'violated',
    'violated',
    'holds',
  ]);
});

test('a refinement is checked on a new step from a local view whose other steps have passed', async () => {
  const teller = role<'new' | 'told' | 'ended'>({
    initial: () => 'new',
    actions: {
      tell: (phase, { peers }) =>
        phase === 'new' &&
        step('told', sendAll(peers, { kind: 'news' }), sendAll(peers, { kind: 'end' })),
    },
    on: { news: () => false, end: () => step('ended') },
  });
  const model = protocol({ name: 'ending', roles: () => ({ teller: { count: 2, role: teller } }) });
  const ending = spec(model, {
    about: 'an ignored message precedes the one that matters',
    network: 'fifo',
    properties: [
      refines('refinement', neverQuiet, {
        map: ({ teller }) => ({ isQuiet: teller.includes('ended') }),
      }),
    ],
  });
  const { properties } = await checkConfiguration(configure(ending), searching('bfs'));
  expect(properties.map(({ status, path }) => [status, path?.steps.length])).toEqual([
    ['violated', 3],
  ]);
});
