import { expect, test } from 'vitest';
import {
  behaviour,
  each,
  integer,
  invariant,
  type Spec,
  spec,
  system,
  vocabulary,
} from '../../../../checker/index.ts';
import { run } from '../cli/fake-io.ts';

const PATH = 'counterexamples/results.json';
const { protocol, role, send, step } = vocabulary<{ kind: 'put' }, 'client' | 'store'>();

const model = protocol({
  name: 'puts',
  parameters: { puts: integer(1, { from: 1, to: 2 }) },
  roles: ({ puts }) => ({
    client: {
      count: 1,
      role: role({ initial: () => step(0, Array(puts).fill(send('store', { kind: 'put' }))) }),
    },
    store: {
      count: 1,
      role: role({ initial: () => 0, on: { put: (count) => step(Math.min(count + 1, puts)) } }),
    },
  }),
});

const puts = (crash: number): Spec =>
  spec(model, {
    about: 'an example',
    network: 'any',
    faults: { crash },
    properties: [
      invariant(
        'at most one put',
        each('store', (count) => count < 2),
      ),
    ],
    variants: { twice: { set: { puts: 2 }, violates: 'at most one put' } },
  });

interface Changes {
  readonly isEarlier: boolean;
  readonly states?: number;
  readonly steps?: number;
  readonly status?: string;
  readonly crash?: number;
}

test.each<[string, number, Changes]>([
  ['other counts of this revision', 1, { isEarlier: false, states: 100 }],
  ['a longer counterexample of this revision', 1, { isEarlier: false, steps: 3 }],
  ['other counts of an earlier revision', 0, { isEarlier: true, states: 100 }],
  ['a longer counterexample of an earlier revision', 0, { isEarlier: true, steps: 3 }],
  ['a shorter counterexample of an earlier revision', 0, { isEarlier: true, steps: 1 }],
  ['another verdict of an earlier revision', 1, { isEarlier: true, status: 'violated' }],
  ['a stronger guarantee of an earlier revision', 1, { isEarlier: true, crash: 2 }],
])('saved results with %s give exit code %i', async (_, code, changes) => {
  const { files } = await run(['check', '--all', '--update'], [puts(changes.crash ?? 1)]);
  const [saved] = JSON.parse(files.get(PATH) ?? '');
  const { scopes, variants, properties } = saved;
  expect(variants).toMatchObject([{ steps: 2, coveringRevision: expect.any(Number) }]);
  scopes[0].states = changes.states ?? scopes[0].states;
  variants[0].steps = changes.steps ?? 2;
  properties[0].status = changes.status ?? 'holds';
  if (changes.isEarlier)
    for (const search of [...scopes, ...variants]) search.coveringRevision -= 1;
  files.set(PATH, JSON.stringify([saved]));
  expect((await run(['check', '--all'], [puts(1)], { files })).code).toBe(code);
});

test('a guided variant may exceed its state limit only if an earlier portfolio made its result', async () => {
  const counter = system({
    name: 'counter',
    parameters: { end: integer(1, { from: 1, to: 20 }) },
    define: ({ end }) => behaviour({ n: 0 }, { add: ({ n }) => n < end && { n: n + 1 } }),
  });
  const within = (maxStates: number) =>
    spec(counter, {
      about: 'an example',
      properties: [invariant('small', ({ n }) => n < 20)],
      variants: {
        long: { set: { end: 20 }, violates: 'small', search: { strategy: 'guided', maxStates } },
      },
    });
  const { files } = await run(['check', '--all', '--update'], [within(50)]);
  expect((await run(['check', '--all'], [within(5)], { files })).code).not.toBe(0);
  const [saved] = JSON.parse(files.get(PATH) ?? '');
  delete saved.variants[0].revisions;
  files.set(PATH, JSON.stringify([saved]));
  expect((await run(['check', '--all'], [within(5)], { files })).code).toBe(0);
});
