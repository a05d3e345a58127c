import { expect, test } from 'vitest';
import { configure } from '../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../checker/search/check.ts';
import { fencingSpec } from '../../specs/fencing.ts';
import { searching } from '../oracles/reference/agreement.ts';

const options = searching('bfs', { symmetry: true, purpose: 'control' });

test('the scope with any network decides the four guarantees', async () => {
  const selection = { scope: 'any network', selectedProperties: Object.values(fencingSpec.labels) };
  const result = await checkConfiguration(configure(fencingSpec, selection), options);
  expect(result).toMatchObject({
    complete: true,
    parameters: { clients: 3, requests: 2, crash: 'unlimited', restart: 'unlimited' },
    limits: [{ name: 'grants', limit: 3 }],
  });
  const guarantees = result.properties.filter(({ name }) => name in fencingSpec.labels);
  expect(guarantees.map(({ name, status }) => [name, status])).toEqual(
    Object.keys(fencingSpec.labels).map((name) => [name, 'holds']),
  );
});

test('no other scope has a bound on the grants', () => {
  const bounded = Object.keys(fencingSpec.scopes).filter((scope) =>
    configure(fencingSpec, { scope }).bounds.some(({ name }) => name === 'grants'),
  );
  expect(bounded).toEqual(['any network']);
});

test('another scope needs its bound on the active clients lifted for that network', async () => {
  const configuration = configure(fencingSpec, { scope: 'three clients', set: { network: 'any' } });
  await expect(checkConfiguration(configuration, options)).rejects.toThrow(
    /bound "active" reads isPaused.* Set active=unlimited/,
  );
});
