// Small models with patterns that the gate's random ones lack.
import { expect, test } from 'vitest';
import {
  atMost,
  behaviour,
  forEach,
  invariant,
  type ProcessId,
  processes,
  refines,
  spec,
  stepInvariant,
  system,
  vocabulary,
} from '../../../../checker/index.ts';
import { searchSpec } from '../search-spec.ts';

const { role, protocol, step, send, start } = vocabulary<
  { readonly kind: 'note'; readonly about: ProcessId | string },
  'hub' | 'node',
  'alarm'
>();

const about = 'a hub that writes to itself';
const note = (about: ProcessId | string) => send('hub', { kind: 'note', about });

function withHub<Local>(hub: ReturnType<typeof role<Local>>) {
  const node = role<number>({ initial: () => 0 });
  const roles = () => ({
    hub: { count: 1, role: hub },
    node: { count: 3, role: node, symmetric: true },
  });
  return protocol({ name: 'hub', roles });
}

test('symmetry renames an id in a message between processes that are not symmetric', async () => {
  const hub = role<ProcessId | string>({
    initial: () => 'idle',
    actions: {
      pick: (at, { all }) => at === 'idle' && all('node').map((id) => step(id, note(id))),
    },
    on: { note: (picked, { about }) => step(about === picked ? 'same' : 'other') },
  });
  const picking = spec(withHub(hub), {
    about,
    properties: [invariant('it is the same', ({ hub }) => !hub.includes('other'))],
  });
  expect(await searchSpec(picking, { symmetry: true })).toMatchObject({
    outcome: 'holds',
    states: 3,
    symmetry: { unreduced: 5 },
  });
});

test('a FIFO channel merges equal messages only if they are adjacent', async () => {
  const hub = role<string>({
    initial: () => '',
    actions: { write: (log) => log === '' && step('>', ...[...'abba'].map(note)) },
    on: { note: (log, { about }) => step(`${log}${about}`) },
  });
  const merging = spec(withHub(hub), {
    about,
    network: 'fifo',
    equalMessages: 'merged',
    properties: [invariant('a comes once', ({ hub }) => !hub.includes('>aba'))],
  });
  expect(await searchSpec(merging)).toMatchObject({ outcome: 'violated' });
});

test('a property of whole steps sees a step that a bound on one process prunes', async () => {
  const hub = role<number>({ initial: () => 0, actions: { add: (count) => step(count + 1) } });
  const counting = spec(withHub(hub), {
    about,
    bounds: { most: atMost(2, 'hub', (count) => count) },
    properties: [stepInvariant('it never leaves 2', ({ hub }) => !hub.includes(2))],
  });
  const { properties } = await searchSpec(counting);
  expect(properties).toMatchObject([{ status: 'violated', exceeds: 'most ≤ 2' }]);
});

test.each(['fast', 'reference'] as const)(
  'a durable timer is lost with its disk in the %s engine',
  async (engine) => {
    const hub = role({
      initial: () => ({ at: 'fresh' }),
      durable: ['at'],
      durableTimers: ['alarm'],
      actions: { arm: ({ at }) => at === 'fresh' && step({ at: 'armed' }, start('alarm', 1)) },
      timers: { alarm: ({ at }) => step({ at: at === 'armed' ? 'rung' : 'haunted' }) },
    });
    const arming = spec(withHub(hub), {
      about,
      faults: { crash: 1, restart: 1, diskLoss: 1 },
      crashing: ['hub'],
      properties: [invariant('it was armed', ({ hub }) => hub.every(({ at }) => at !== 'haunted'))],
    });
    expect(await searchSpec(arming, { engine })).toMatchObject({ outcome: 'holds' });
  },
);

test.each([0, 1, 2])(
  'symmetry hides no refinement that fails only for process %i',
  async (special) => {
    type Lock = { readonly holder: ProcessId | null };
    const ids = processes('client', 3);
    const take = forEach(ids, ({ holder }: Lock, id) => holder === null && { holder: id });
    const release = () => ({ holder: null });
    const lock = system({
      name: 'lock',
      define: () => behaviour<Lock>({ holder: null }, { take, release }, { symmetric: [ids] }),
    });
    const latch = system({
      name: 'latch',
      define: () => behaviour({ isOdd: false }, { set: () => ({ isOdd: true }) }),
    });
    const refining = spec(lock, {
      about: 'one client is special',
      properties: [
        refines('it is a latch', latch, {
          map: ({ holder }) => ({ isOdd: holder === ids[special] }),
        }),
      ],
    });
    expect(await searchSpec(refining, { symmetry: true })).toMatchObject({ outcome: 'violated' });
  },
);
