// Compares each row of counterexamples/textbook-claims-checked.md with the committed results, which `check --all` compares with real searches.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { readResults } from '../../../checker/commands/result-files/results-json.ts';
import { claims, wordsOf } from '../../support/pages.ts';

const textOf = (path: string) => readFileSync(path, 'utf8');
const results = readResults({ read: textOf }) ?? [];

test('every claim of the page is read', () => {
  expect(new Set(claims.map(({ claim }) => claim)).size).toBe(35);
});

describe.each(claims)('$claim', ({ verdict, command, link }) => {
  const [spec, option, value] = wordsOf(command);
  const result = results.find((one) => one.spec === spec);

  test('is about a spec that holds', () => {
    const statuses = new Set(result?.properties.map(({ status }) => status));
    expect(statuses).toEqual(new Set(['holds', 'reached']));
  });

  if (option === '--variant') {
    test('is refuted by its variant, whose diagram it links to', () => {
      expect(['False', 'False as stated.']).toContain(verdict);
      const variant = result?.variants.find(({ name }) => name === value);
      expect(variant).toBeDefined();
      const diagram = join('counterexamples', link ?? '');
      expect(textOf(diagram)).toContain('<svg');
      expect(JSON.parse(textOf(diagram.replace(/\.svg$/, '.json')))).toMatchObject({
        spec,
        variant: value,
        property: { name: variant?.violates, shows: 'violation' },
      });
    });
  } else if (option === '--show') {
    test('is refuted by a witness', () => {
      expect({ verdict, link }).toEqual({ verdict: 'False', link: undefined });
      expect(result?.properties.find(({ name }) => name === value)?.status).toBe('reached');
    });
  } else {
    test('is true in a scope that was searched', () => {
      expect({ verdict, link }).toEqual({ verdict: 'True', link: undefined });
      expect([undefined, '--scope']).toContain(option);
      expect([undefined, ...(result?.scopes.map(({ name }) => name) ?? [])]).toContain(value);
    });
  }
});
