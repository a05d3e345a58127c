import { describe, expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import {
  alwaysEventually,
  atMost,
  each,
  invariant,
  leadsTo,
  spec,
  vocabulary,
} from '../../../../checker/index.ts';
import { modelForService } from '../../../../checker/language/spec/configuration.ts';

const { role, protocol, step, start } = vocabulary<{ kind: 'vote' }, 'node', 'retry'>();
const node = role<number>({ initial: () => 0, on: { vote: () => step(1) } });
const model = protocol({ name: 'election', roles: () => ({ node: { count: 2, role: node } }) });
const specWith = (fields: object) => spec(model, { about: 'misspelt', properties: [], ...fields });

// The compiler rejects the name, but specs also run without it.
const NODES = 'nodes' as never;
const ofNodes = each(NODES, () => true);
const noRole = (what: string) =>
  `election: ${what} names role nodes, which does not exist. The roles are: node.`;

describe.each([
  ['the fast engine', {}],
  ['the reference engine', { engine: 'reference' }],
  ['guided search', { strategy: 'guided' }],
  ['the covering search', { set: { network: 'any' } }],
] as const)('%s rejects a misspelt name', (_, options) => {
  test.each([
    ['crashing', { crashing: [NODES] }, noRole('crashing')],
    ['pausing', { pausing: [NODES] }, noRole('pausing')],
    ['an invariant', { properties: [invariant('p', ofNodes)] }, noRole('property "p"')],
    ['a goal', { properties: [alwaysEventually('p', ofNodes)] }, noRole('property "p"')],
    ['a trigger', { properties: [leadsTo('p', ofNodes, () => true)] }, noRole('property "p"')],
    ['a bound', { bounds: { b: atMost(1, NODES, () => 0) } }, noRole('bound "b"')],
    [
      'connections',
      { connections: ['votes'] },
      'election: connections: There is no message that a role receives named "votes". Did you mean vote?',
    ],
  ])('in %s', async (_, fields, message) => {
    await expect(check(specWith(fields), options)).rejects.toThrow(message);
  });
});

test.each(['fast', 'reference'] as const)(
  'the %s engine rejects Byzantine faults without an alphabet',
  async (engine) => {
    await expect(check(specWith({ faults: { byzantine: 1 } }), { engine })).rejects.toThrow(
      'election: byzantine=1 requires a role that may become Byzantine to declare an "alphabet"',
    );
  },
);

test.each([
  ['a step', { actions: { ask: () => step(1, start('retry', 1)) } }],
  ['initialTimers', { initialTimers: { retry: 1 } }],
])('both engines reject an undeclared timer in %s', async (_, fields) => {
  const roles = () => ({ node: { count: 1, role: role<number>({ initial: () => 0, ...fields }) } });
  const timed = spec(protocol({ name: 'timed', roles }), { about: 'a timer', properties: [] });
  for (const engine of ['fast', 'reference'] as const)
    await expect(check(timed, { engine })).rejects.toThrow('starts or stops timer "retry"');
});

test('a service need not have every role that its spec names', () => {
  expect(modelForService(specWith({ crashing: ['client'] }), {}).processes).toHaveLength(2);
});
