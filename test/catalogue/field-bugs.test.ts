import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { allSpecs } from '../support/all-specs.ts';

const rows = readFileSync('docs/explanations/real-world-bugs.md', 'utf8')
  .split('\n')
  .filter((line) => line.includes('](../../counterexamples/'));

test('the page has a row for every bug', () => {
  const listed = rows.map((row) => /counterexamples\/(\S+)\/[\w-]+\.svg/.exec(row)?.[1]);
  const specs = allSpecs.map(({ name }) => name).filter((name) => name.startsWith('field-bugs/'));
  expect(listed.toSorted()).toEqual([...specs, 'viewstamped'].toSorted());
});

test.each(rows)('%s', (row) => {
  const [, steps, picture] = /\[(\d+)\]\(\.\.\/\.\.\/(\S+)\.svg\)/.exec(row) ?? [];
  const { spec, variant, steps: saved } = JSON.parse(readFileSync(`${picture}.json`, 'utf8'));
  expect(picture).toBe(`counterexamples/${spec}/${variant}`);
  expect(saved).toHaveLength(Number(steps));
  // The header of the model names the same thread.
  const [thread = 'no thread'] = /https:[^)]+/.exec(row) ?? [];
  expect(readFileSync(`models/${spec}.ts`, 'utf8')).toContain(thread);
});
