import { expect, test } from 'vitest';
import {
  atMostOverall,
  each,
  eventually,
  invariant,
  type Spec,
  spec,
  stepInvariant,
  vocabulary,
  weak,
} from '../../../../checker/index.ts';
import { checkCommand } from '../../commands/cli/fake-io.ts';

const { role, protocol, step, send } = vocabulary<{ kind: 'write' }, 'client' | 'store'>();
const client = role({ initial: () => step(0, send('store', { kind: 'write' })) });
const store = role<boolean>({ initial: () => false, on: { write: () => step(true) } });
const model = protocol({
  name: 'store',
  roles: () => ({ client: { count: 1, role: client }, store: { count: 1, role: store } }),
});

const about = 'a single write';
const plain = spec(model, {
  about,
  properties: [invariant('one store', ({ store }) => store.count(Boolean) < 2)],
});

test('an asynchronous pass covers pauses and delaying partitions, but not lost messages', async () => {
  expect((await checkCommand(plain)).text).toContain(
    'Also covered: pauses, and partitions that only delay messages. Not checked: crashes, restarts, lost messages, duplicate deliveries; progress.',
  );
});

test('it does not suggest them', async () => {
  const others = ['crash', 'restart', 'loss', 'duplication'].map((fault) => `--set=${fault}=1`);
  const { text } = await checkCommand(plain, ...others);
  expect(text).toContain('Also covered: pauses');
  expect(text).not.toContain('To add a fault');
});

test.each<[string, Spec, ...string[]]>([
  ['synchrony', plain, '--set=synchronous=true'],
  ['the reference engine', plain, '--engine=reference'],
  [
    'connections',
    spec(model, {
      about,
      properties: [invariant('one store', ({ store }) => store.count(Boolean) < 2)],
      network: 'fifo',
      connections: 'all',
    }),
  ],
  [
    'liveness',
    spec(model, {
      about,
      properties: [eventually('written', each('store', Boolean), { fairness: weak('deliver') })],
    }),
  ],
  [
    'a step invariant over whole states',
    spec(model, {
      about,
      properties: [stepInvariant('each step writes', (a, b) => !a.store.equals(b.store))],
    }),
  ],
  [
    'a property that reads isPaused',
    spec(model, {
      about,
      properties: [
        invariant(
          'awake',
          each('store', (isWritten, { self, world }) => !isWritten || !world.isPaused(self)),
        ),
      ],
    }),
  ],
  [
    'a property that reads isCut',
    spec(model, {
      about,
      properties: [
        invariant(
          'linked',
          each('store', (isWritten, { self, world }) => !isWritten || !world.isCut(self, self)),
        ),
      ],
    }),
  ],
  [
    'a bound that reads the faults',
    spec(model, {
      about,
      properties: [invariant('one store', ({ store }) => store.count(Boolean) < 2)],
      bounds: { writes: atMostOverall(1, (_, { faults }) => 1 - faults.pause) },
    }),
  ],
])('with %s, they are not checked', async (_, subject, ...options) => {
  const { text } = await checkCommand(subject, ...options);
  expect(text).toMatch(/Not checked: [^.]*partitions, pauses/);
  expect(text).not.toContain('Also covered');
});
