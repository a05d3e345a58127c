import { List, Map, Range, Set } from 'immutable';
import { describe, expect, test } from 'vitest';
import {
  behaviour,
  integer,
  reachable,
  spec,
  system,
  vocabulary,
} from '../../../../checker/index.ts';
import { checkCommand } from '../../../unit/commands/cli/fake-io.ts';

const { role, protocol, step, sendAll } = vocabulary<
  { kind: 'commit' },
  'client' | 'store',
  'lease'
>();

describe.each(['fast', 'reference'])('the %s engine', (engine) => {
  test.each([
    ['List', 'toArray()', () => List()],
    ['List', 'toArray()', () => List([step(1)])],
    ['Set', 'toArray()', () => Set([step(1)])],
    ['Seq', 'toArray()', () => Range(0, 2).map((next) => step(next))],
    ['Map', 'valueSeq().toArray()', () => Map({ key: step(1) })],
  ])('names a returned %s, and suggests %s', async (name, conversion, expire) => {
    // @ts-expect-error The compiler rejects a collection of steps too.
    const store = role<number>({ initial: () => 0, actions: { expire } });
    const roles = () => ({ client: { count: 0, role: store }, store: { count: 1, role: store } });
    const subject = spec(protocol({ name: 'keys', roles }), { about: '', properties: [] });
    const { code, text } = await checkCommand(subject, '--engine', engine);
    expect(text).toContain(`returned an Immutable.js ${name}. Return step(`);
    expect(text).toContain(`convert it with ${conversion}.`);
    expect(code).toBe(2);
  });

  test('names a List of changes in a state machine', async () => {
    // @ts-expect-error The compiler rejects it too.
    const define = () => behaviour({ n: 0 }, { pick: () => List([{ n: 1 }]) });
    const subject = spec(system({ name: 'picks', define }), { about: '', properties: [] });
    const { text } = await checkCommand(subject, '--engine', engine);
    expect(text).toContain('If the List holds alternatives, convert it with toArray().');
  });
});

test('a pass does not offer a longer duration as a larger size', async () => {
  const side = (lease: number) => ({
    count: 1,
    role: role<string>({
      initial: () => 'held',
      initialTimers: { lease },
      timers: { lease: () => step('over') },
    }),
  });
  const model = protocol({
    name: 'lease',
    parameters: { lease: integer(4, { from: 1, to: 9 }) },
    roles: ({ lease }) => ({ client: side(lease), store: side(5) }),
  });
  const { code, text } = await checkCommand(
    spec(model, {
      about: '',
      synchronous: true,
      properties: [reachable('it ends', ({ store }) => store.includes('over'))],
    }),
  );
  expect(code).toBe(0);
  expect(text).not.toContain('larger sizes');
});

test('sendAll takes names of roles beside ids, but no single name', async () => {
  const side = {
    count: 1,
    role: role<number>({
      initial: ({ self }) => step(0, sendAll(['store', self], { kind: 'commit' })),
      on: { commit: (commits) => step(commits + 1) },
    }),
  };
  const subject = spec(protocol({ name: 'names', roles: () => ({ client: side, store: side }) }), {
    about: '',
    properties: [
      reachable('all arrive', ({ client, store }) => client.includes(1) && store.includes(3)),
    ],
  });
  expect((await checkCommand(subject)).code).toBe(0);
  const untyped = vocabulary<{ kind: 'commit' }, string>();
  // @ts-expect-error A string is no list of names.
  expect(() => untyped.sendAll('store', { kind: 'commit' })).toThrow('is addressed to "store"');
});
