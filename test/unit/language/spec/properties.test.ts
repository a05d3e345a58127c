import { expect, test } from 'vitest';
import {
  behaviour,
  choice,
  integer,
  invariant,
  reachable,
  refines,
  type Spec,
  spec,
  system,
  vocabulary,
} from '../../../../checker/index.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../checker/search/check.ts';
import { searching } from '../../../oracles/reference/agreement.ts';

const up = system({
  name: 'up',
  parameters: { most: integer(3, { from: 0, to: 9 }), mood: choice('calm', 'wild') },
  define: ({ most }) => behaviour({ at: 0 }, { up: ({ at }) => at < most && { at: at + 1 } }),
});

const statuses = async (one: Spec, settings: Readonly<Record<string, number>> = {}) =>
  (await checkConfiguration(configure(one, { set: settings }), searching('bfs'))).properties.map(
    ({ status }) => status,
  );

test('properties read the parameters of a state-machine model', async () => {
  const counted = spec(up, {
    about: '',
    properties: ({ most, mood }) => [
      reachable('it gets to the top', ({ at }) => at === most && mood === 'calm'),
      [invariant('it stays below the top', ({ at }) => at <= most)],
      refines('it counts', up, { parameters: () => ({ most }), map: (state) => state }),
    ],
    variants: { wild: { set: { mood: 'wild' }, violates: 'it gets to the top' } },
  });
  expect(await statuses(counted)).toEqual(['reached', 'holds', 'holds']);
  expect(await statuses(counted, { most: 7 })).toEqual(['reached', 'holds', 'holds']);
});

test('properties read the parameters of a protocol', async () => {
  const { role, protocol, step } = vocabulary<{ readonly kind: 'none' }, 'client'>();
  const client = role<boolean>({ initial: () => false, actions: { go: () => step(true) } });
  const clients = protocol({
    name: 'clients',
    parameters: { count: integer(2, { from: 1, to: 3 }) },
    roles: ({ count }) => ({ client: { count, role: client } }),
  });
  const all = spec(clients, {
    about: '',
    properties: ({ count }) => [
      reachable('all go', ({ client }) => client.count((has) => has) === count),
    ],
  });
  expect(await statuses(all, { count: 3 })).toEqual(['reached']);
});

test('the names of properties may not depend on parameters', () => {
  const named = spec(up, {
    about: '',
    properties: ({ most }) => [invariant(`at is at most ${most}`, ({ at }) => at <= most)],
  });
  expect(() => configure(named, { set: { most: 5 } })).toThrowErrorMatchingInlineSnapshot(
    `[ModelError: up: property "at is at most 3" cannot be built with these parameters: properties must return the same names in the same order for all parameter values. Test the parameter inside the predicate instead.]`,
  );
});

test('a function that returns no properties is rejected', () => {
  const one: unknown = { about: '', properties: () => [false] };
  expect(() => Reflect.apply(spec, undefined, [up, one])).toThrowErrorMatchingInlineSnapshot(
    `[ModelError: up: properties[0] is false; it must be created with invariant, reachable, eventually, … or an array of those.]`,
  );
});
