import { expect, test } from 'vitest';
import { behaviour, spec, system, vocabulary } from '../../../../checker/index.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';

const { role, protocol } = vocabulary<never, 'partition'>();
const roles = () => ({ partition: { count: 1, role: role({ initial: () => 0 }) } });
const define = () => behaviour({ n: 0 }, {});
const topic = protocol({ name: 'topic', roles });
const counter = system({ name: 'counter', define });
const definition = { about: 'nothing', properties: [] };
const finished: object = spec(counter, definition);

test.each([
  ['protocol', () => protocol({ ...topic, name: 'mine', roles })],
  ['system', () => system({ ...counter, name: 'mine', define })],
  ['spec', () => spec(counter, { ...finished, ...definition })],
])('spreading a finished %s leads to the guide', (maker, derive) => {
  expect(derive).toThrow(new RegExp(`^A finished ${maker} cannot be spread.*changing-a-model`));
});

test('a role with a reserved name is told all such names', () => {
  expect(() => configure(spec(topic, definition))).toThrow(
    'The reserved names are network, faults, history, partition.',
  );
});
