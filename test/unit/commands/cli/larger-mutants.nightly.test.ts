import { expect, test } from 'vitest';
import { invariant, type Spec } from '../../../../checker/index.ts';
import { run } from './fake-io.ts';
import { ticketSpec } from './tickets.ts';

const mutate = (spec: Spec) => run('check tickets --mutate --for 10m'.split(' '), [spec]);

test('--mutate --for finds the scope that is missing', async () => {
  const { code, out } = await mutate(ticketSpec);
  expect(code).toBe(1);
  expect(out.slice(out.indexOf('Beyond'), out.indexOf('If a mutation'))).toMatchInlineSnapshot(`
    "Beyond the scopes  larger settings for the surviving mutants
    ✗ tickets  isPolite  true  nothing breaks in 7 larger searches, 7 complete
    ✓ tickets  office.sold  forgotten by a crash  "one buyer has the ticket", 8 steps
        add the scope  'buyers 2, crash 1, restart 1': { buyers: 2, crash: 1, restart: 1 },

    3 of 5 mutations break a property; 1 survives without an explanation; 1 is not tested
    "
  `);
});

test('--mutate --for names settings in which the unchanged model is violated, too', async () => {
  const own: Spec['properties'][number] = {
    kind: 'invariant',
    name: 'there are few buyers',
    withParameters: ({ buyers }) => invariant('there are few buyers', () => Number(buyers) < 3),
  };
  const spec = { ...ticketSpec, properties: [...ticketSpec.properties, own] };
  const { out } = await mutate(spec);
  expect(out).toContain("also fails in the scope  'buyers 3': { buyers: 3 },");
});
