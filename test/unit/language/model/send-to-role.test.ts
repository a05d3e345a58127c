import { expect, test } from 'vitest';
import { invariant, spec, vocabulary } from '../../../../checker/index.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../checker/search/check.ts';
import { coreOf } from '../../../../checker/systems/service/core-of.ts';
import { searching } from '../../../oracles/reference/agreement.ts';
import { resultsOf } from './both-engines.ts';

const { role, protocol, step, send } = vocabulary<{ readonly kind: 'ask' }, 'region' | 'client'>();

const region = role<boolean>({ initial: () => false, on: { ask: () => step(true) } });

/** A client asks `receiver`, and the property fails once a region has heard of it. */
function asking(regions: number, receiver: 'region' = 'region') {
  const client = role<boolean>({
    initial: () => false,
    actions: { ask: (hasAsked) => !hasAsked && step(true, send(receiver, { kind: 'ask' })) },
  });
  const model = protocol({
    name: 'asking',
    roles: () => ({ region: { count: regions, role: region }, client: { count: 2, role: client } }),
  });
  const asked = spec(model, {
    about: 'a question',
    properties: [invariant('unheard', ({ region }) => !region.includes(true))],
  });
  const covering = () =>
    checkConfiguration(configure(asked, { set: { network: 'any' } }), searching('bfs'));
  const never = ['loss', 'duplication', 'crash', 'restart'] as const;
  const inService = () =>
    coreOf(model, asked, 'client', { never })
      .steps(false, { act: 'ask' })
      .flatMap(({ sent }) => sent);
  return { asked, covering, inService };
}

test('the name of a role addresses its only process', async () => {
  const { asked, covering, inService } = asking(1);
  expect(await resultsOf(asked)).toEqual(['violated after 2', 'violated after 2']);
  expect(await covering()).toMatchObject({ outcome: 'violated', kind: 'covering' });
  expect(inService()).toEqual([{ from: 'client-1', to: 'region', message: { kind: 'ask' } }]);
});

test.each([
  [
    'several processes',
    () => asking(3),
    "to 'region', but that role has 3 processes. Use send(id, message) for one of them, or sendAll(all('region'), message).",
  ],
  ['no process', () => asking(0), 'to region, which is not a process of asking.'],
  [
    'another spelling',
    // @ts-expect-error The compiler knows the names of the roles.
    () => asking(1, 'regoin'),
    'There is no role named "regoin". Did you mean region?',
  ],
])('a message to a role with %s is rejected', async (_, create, reason) => {
  // The id of an only process exists in the program once any model has had it.
  await resultsOf(asking(1).asked);
  const { asked, covering, inService } = create();
  const rejected = expect.stringContaining(reason);
  expect(await resultsOf(asked)).toEqual([rejected, rejected]);
  await expect(covering()).rejects.toThrow(reason);
  expect(inService).toThrow(reason);
});

test('the compiler rejects a name that is not a role', () => {
  // @ts-expect-error It names a process.
  expect(() => send('client-1', { kind: 'ask' })).toThrow('addressed to "client-1"');
});
