import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readResults } from '../../../../checker/commands/result-files/results-json.ts';
import { run } from '../cli/fake-io.ts';
import { roomSpec } from '../cli/small-specs.ts';

const RESULTS = 'counterexamples/results.json';

const all = (files: Map<string, string>, ...options: readonly string[]) =>
  run(['check', '--all', ...options], [roomSpec], { files });

const { files: intact } = await all(new Map(), '--update');

const edited = (from: string | RegExp, to: string) =>
  new Map(intact).set(RESULTS, intact.get(RESULTS)?.replace(from, to) ?? '');

test.each([
  ['line 2 has the marker of a merge conflict', '\n', '\n<<<<<<< HEAD\n'],
  ['it is not JSON (Unexpected end', /.*/s, ''],
  ['it is not JSON', /"variants".*/s, ''],
  ['it is nested too deeply', /(?<="guests": )\d/, '['.repeat(1e5) + ']'.repeat(1e5)],
  ['results is null', /.*/s, 'null'],
  ['results[0].format is 5', '"format": 4', '"format": 5'],
  ['results[0].scopes[0].parameters.guests is an array', /(?<="guests": )\d/, '[1]'],
  ['results[0].definitions is missing', '"definitions"', '"other"'],
  ['results[0].definitions[0] is null', '"definitions": [', '$&null,'],
  ['results[0].properties[0].digest is missing', '"digest"', '"other"'],
  ['results[0].properties[0].digest is ""', /(?<="digest": ")\w+/, ''],
])('damaged results are rejected: %s', async (problem, from, to) => {
  const { code, out, err } = await all(edited(from, to));
  expect({ code, out }).toEqual({ code: 2, out: '' });
  expect(err).toContain(`${RESULTS} is damaged, so no guarantees were compared: ${problem}`);
});

test('the committed results are intact', () => {
  const text = readFileSync(RESULTS, 'utf8');
  expect(readResults({ read: () => text })).toHaveLength(JSON.parse(text).length);
});

test('an update replaces damaged results, and every report says that nothing was compared', async () => {
  const outputs = ['json', 'summary', 'github', 'junit'];
  const options = outputs.flatMap((format) => ['--output', `${format}=${format}`]);
  const { code, out, files } = await all(edited('\n', '\n=======\n'), '--update', ...options);
  expect(code).toBe(0);
  for (const report of [out, ...outputs.map((path) => files.get(path))])
    expect(report).toContain('was damaged, so no guarantees were compared');
  expect(files.get(RESULTS)).toBe(intact.get(RESULTS));
});
