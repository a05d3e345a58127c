// Small protocols with patterns that the gate's random ones lack.
import { expect, test } from 'vitest';
import {
  atMost,
  invariant,
  type ProcessId,
  spec,
  stepInvariant,
  vocabulary,
} from '../../../../checker/index.ts';
import { searchSpec } from '../search-spec.ts';

const { role, protocol, step, send } = vocabulary<
  { readonly kind: 'note'; readonly about: ProcessId | string },
  'hub' | 'node'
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
