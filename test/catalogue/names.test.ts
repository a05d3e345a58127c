// Scripts select specs, scopes, variants and properties by name.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { Spec } from '../../checker/index.ts';
import { allSpecs } from '../support/all-specs.ts';

const namesIn = ({ scopes, variants, properties }: Spec) => [
  ...Object.keys(scopes).map((name) => `scope ${name}`),
  ...Object.keys(variants).map((name) => `variant ${name}`),
  ...properties.map(({ name }) => `property ${name}`),
];

test('the catalogue has every name of version 1.7', () => {
  const today = new Map(allSpecs.map((spec) => [spec.name, namesIn(spec)]));
  const released = readFileSync('test/catalogue/names-of-1.7.txt', 'utf8')
    .trim()
    .split(/\n(?! )/);
  const missing = released.flatMap((entry) => {
    const [spec = '', ...names] = entry.split('\n  ');
    const known = today.get(spec);
    if (known === undefined) return [spec];
    return names.filter((name) => !known.includes(name)).map((name) => `${spec}: ${name}`);
  });
  expect(released).toHaveLength(80);
  expect(missing).toEqual([]);
});
