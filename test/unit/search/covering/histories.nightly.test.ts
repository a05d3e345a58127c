import { List, Set } from 'immutable';
import { expect, test } from 'vitest';
import {
  atMost,
  invariant,
  observe,
  type ProcessId,
  remember,
  type Spec,
  spec,
  vocabulary,
} from '../../../../checker/index.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../checker/search/check.ts';
import { fencingWithHistory, writesFollowGrants } from '../../../../specs/fencing-history.ts';
import { searching } from '../../../oracles/reference/agreement.ts';

const search = (one: Spec, states = 3000) =>
  checkConfiguration(configure(one), searching('bfs', { symmetry: true, limits: { states } }));

test('duplicate writes that lengthen a history do not hide the stale write of the textbook', async () => {
  const unfenced = spec(fencingWithHistory, {
    about: 'the storage ignores tokens',
    rules: { mayWrite: () => true },
    network: 'any',
    faults: { crash: 'unlimited', restart: 'unlimited' },
    bounds: { token: atMost(35, 'lockService', ({ token }) => token) },
    scopes: { 'three clients': { clients: 3, requests: 2 } },
    properties: [invariant('writes in order', (_, { history }) => writesFollowGrants(history))],
  });
  const [result] = (await search(unfenced)).properties;
  expect(result?.status).toBe('violated');
  expect(result?.path?.steps).toHaveLength(13);
});

const { role, protocol, step, send } = vocabulary<{ kind: 'at'; at: number }, 'lamp' | 'walker'>();
const lamp = role<boolean>({ initial: () => false, actions: { toggle: (isOn) => step(!isOn) } });

test('a process that keeps adding to a history does not hold up another', async () => {
  const walker = role<number>({
    initial: () => 0,
    actions: { walk: (at) => at < 300 && step(at + 1, send('lamp', { kind: 'at', at })) },
  });
  const listener = role<boolean>({ ...lamp, on: { at: () => false } });
  const roles = { lamp: { count: 1, role: listener }, walker: { count: 1, role: walker } };
  const model = observe(protocol({ name: 'lamp', roles: () => roles }), {
    initial: 0,
    note: { lamp: () => 'toggled', walker: () => 'walked' },
    record: (count) => count + 1,
  });
  const far = spec(model, {
    about: 'every step counts',
    network: 'any',
    properties: [invariant('stays near', ({ walker }) => walker.every((at) => at < 40))],
  });
  expect((await search(far)).properties[0]?.status).toBe('violated');
});

const lamps = protocol({
  name: 'lamps',
  roles: () => ({
    lamp: { count: 2, symmetric: true, role: lamp },
    walker: { count: 0, role: lamp },
  }),
});
const isFirst = (id: ProcessId) => `${id}` === 'lamp-1';
const definition = { about: 'one lamp is special', network: 'any', properties: [] } as const;

test('the facts of `remember` are tested for symmetry, although their union is not', async () => {
  const model = remember(lamps, {
    facts: { lit: Set<ProcessId>() },
    by: { lamp: (_, __, self) => ({ lit: isFirst(self) && self }) },
  });
  await expect(search(spec(model, definition))).rejects.toThrow(
    'history note of role lamp treats lamp-1 and lamp-2 differently',
  );
});

test('the `record` of `observe` is tested for symmetry', async () => {
  const model = observe(lamps, {
    initial: List<ProcessId>(),
    note: { lamp: (_, __, self) => self },
    record: (last, id: ProcessId) => (isFirst(id) ? List([id]) : last),
  });
  await expect(search(spec(model, definition))).rejects.toThrow(
    'history record treats lamp-1 and lamp-2 differently',
  );
});
